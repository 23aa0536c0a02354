import { beforeAll, expect, it } from 'vitest';
import { createSearch, type Place } from './search.ts';

const places: readonly Place[] = [
  {
    path: '/raft/leader-election/',
    title: 'Who leads next?',
    below: 'Leader election',
    names: ['Leader election'],
    text: 'The leader falls silent, and four servers run out of patience.',
  },
  {
    path: '/raft/leader-election/#bet',
    title: 'Place your bet',
    below: 'Who leads next?',
    text: 'An election ends with a leader.',
  },
  { path: '/storm/', title: 'The storm', keywords: ['time-out'], text: 'Each client has a retry budget.' },
  {
    path: '/glossary/#retry-budget',
    title: 'retry budget',
    names: ['retry budget'],
    asked: ['circuit breaker', 'CB'],
    text: 'A limit for retries.',
  },
];
const { add, find } = createSearch();
beforeAll(() => add(places));
const found = (query: string) => find(query).hits.map(({ path }) => path);

it.each(['leader election', 'Leader elections', 'leaderElection', 'leader-election', 'leaderelection'])(
  '“%s” finds first what has this name',
  (query) => {
    expect(found(query)).toEqual(['/raft/leader-election/', '/raft/leader-election/#bet']);
  },
);

it('leads from a word that the course does not use to its own, and to where that is used', () => {
  const [first, second] = find('circuit breakers').hits;
  expect(first).toMatchObject({ path: '/glossary/#retry-budget', asked: 'circuit breaker' });
  expect(second).toMatchObject({ path: '/storm/', asked: undefined });
});

it('finds a name beside words that it does not know, and what is being typed', () => {
  expect(found('retry budget pattern')).toEqual(['/glossary/#retry-budget']);
  expect(found('pati')).toEqual(['/raft/leader-election/']);
  expect(found('timeout')).toEqual(['/storm/']);
});

it('says what it has looked for instead of a slip, or of a word that is nowhere', () => {
  expect(find('leader electoin')).toMatchObject({ instead: 'leader election', hits: { length: 2 } });
  expect(find('four servers elephants')).toMatchObject({ instead: 'four servers', hits: { length: 1 } });
  expect(find('leader election').instead).toBeUndefined();
});

it.each(['elephants', 'PATI', 'patient elephants', '?', ''])('“%s” finds nothing', (query) => {
  expect(find(query)).toEqual({ hits: [] });
});

it('marks the words that were meant, in each form', () => {
  const [{ isMeant }] = find('elections').hits as [ReturnType<typeof find>['hits'][number]];
  expect(['election', 'Election', 'elect', 'leader'].map(isMeant)).toEqual([true, true, true, false]);
});
