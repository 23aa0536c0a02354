import { beforeAll, expect, it } from 'vitest';
import { createSearch, type SearchEntry } from './search.ts';

const places: readonly SearchEntry[] = [
  {
    path: '/raft/leader-election/',
    title: 'Who leads next?',
    lessonTitle: 'Leader election',
    names: ['Leader election'],
    text: 'The leader falls silent, and four servers run out of patience.',
  },
  {
    path: '/raft/leader-election/#bet',
    title: 'Place your bet',
    lessonTitle: 'Who leads next?',
    text: 'An election ends with a leader.',
  },
  {
    path: '/storm/',
    title: 'The storm',
    keywords: ['time-out'],
    text: 'Each client has a retry budget.',
    code: ['kafka.commitSync(offset);', 'retryBudget -= 1;', 'runOut();'],
  },
  {
    path: '/glossary/#retry-budget',
    title: 'retry budget',
    names: ['retry budget'],
    synonyms: ['circuit breaker', 'CB'],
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

it('finds the course’s term for a synonym, and the pages that use it', () => {
  const [first, second] = find('circuit breakers').hits;
  expect(first).toMatchObject({ path: '/glossary/#retry-budget', synonym: 'circuit breaker' });
  expect(second).toMatchObject({ path: '/storm/', synonym: undefined });
});

it('finds a name among unknown words, and matches a prefix', () => {
  expect(found('retry budget pattern')).toEqual(['/glossary/#retry-budget']);
  expect(found('pati')).toEqual(['/raft/leader-election/']);
  expect(found('timeout')).toEqual(['/storm/']);
});

it('reports the corrected query after a typo or an unknown word', () => {
  expect(find('leader electoin')).toMatchObject({ correctedQuery: 'leader election', hits: { length: 2 } });
  expect(find('four servers elephants')).toMatchObject({
    correctedQuery: 'four servers',
    hits: { length: 1 },
  });
  expect(find('leader election').correctedQuery).toBeUndefined();
});

it.each(['elephants', 'PATI', 'patient elephants', '?', ''])('“%s” finds nothing', (query) => {
  expect(find(query)).toEqual({ hits: [] });
});

it('highlights every form of a matching word', () => {
  const [{ isMatch }] = find('elections').hits as [ReturnType<typeof find>['hits'][number]];
  expect(['election', 'Election', 'elect', 'leader'].map(isMatch)).toEqual([true, true, true, false]);
});

it.each(['commitSync', 'commitsync', 'consumer.commitSync()'])('“%s” finds its line of code', (query) => {
  expect(find(query)).toMatchObject({ hits: [{ path: '/storm/', text: 'kafka.commitSync(offset);' }] });
});

it('ranks an identifier after a term, and before its separate words', () => {
  expect(found('retryBudget')).toEqual(['/glossary/#retry-budget', '/storm/']);
  expect(found('runOut')).toEqual(['/storm/', '/raft/leader-election/']);
  expect(found('run out')).toEqual(['/raft/leader-election/']);
});
