/** What the diagrams of faulty code say, checked against the raw events of their traces. */
import { describe, expect, it } from 'vitest';
import { huntExerciseId } from '../../src/features/cluster-lab/bug-hunt-scenarios.ts';
import { buildSequence } from '../../src/figures/sequence/build-sequence.ts';
import { excerptOf } from '../../src/figures/sequence/excerpt.ts';
import { indexTrace } from '../../src/figures/trace-index.ts';
import { readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { stateOf, type Trace } from '../../src/sim/index.ts';
import {
  defaultScenarioOf,
  descriptionOf,
  modelCheck,
  runSolution,
  systems,
} from '../../src/systems/harness/index.ts';
import { raftDescription } from '../../src/systems/raft/description/index.ts';
import { hunts } from '../../src/systems/raft/hunts/index.ts';
import { lastIndex, lastTerm, termAt } from '../../src/systems/raft/log.ts';
import type { Message, Server } from '../../src/systems/raft/types.ts';
import { runRegisteredScenario } from '../../src/systems/registry.ts';
import { ownExercises } from './house-style.ts';
import { evaluateSolution } from './simulate-solution.ts';

/** What had happened by the end of a row. */
function factsAfter(trace: Trace, eventCount: number) {
  const events = trace.events.slice(0, eventCount);
  const server = (node: string) =>
    stateOf(
      trace,
      node,
      events.findLastIndex((event) => 'state' in event && event.node === node),
    ) as Server<unknown, unknown>;
  const votes = events.flatMap((event) => {
    if (event.kind !== 'send') return [];
    const [message, voter] = [event.message as Message<unknown, unknown>, event.node];
    if (message.kind === 'RequestVote') return { voter, candidate: voter, term: message.term };
    return message.kind === 'RequestVoteReply' && message.voteGranted
      ? { voter, candidate: event.to, term: message.term }
      : [];
  });
  return { server, votes };
}

describe('in the solutions of the hunts', () => {
  const rows = hunts.map(huntExerciseId).flatMap((id) => {
    const { trace } = runRegisteredScenario(readReferenceSolution(id, repoRoot));
    return buildSequence(trace, raftDescription).rows.map((row) => ({ id, trace, row }));
  });
  type Check = (facts: ReturnType<typeof factsAfter>, node: string, ...words: string[]) => boolean;

  it.each<[string, Check]>([
    [
      'votes? for (n\\d): \\w+ hadn’t voted for anyone else',
      ({ votes, server }, node, chosen) =>
        votes.every(
          ({ voter, candidate, term }) =>
            voter !== node || term !== server(node).currentTerm || candidate === chosen,
        ),
    ],
    [
      'votes? for (n\\d): [^.]+ log (?:is up to date|ends in a later term)',
      ({ server }, node, candidate) => {
        const [own, other] = [server(node).log, server(candidate).log];
        return (lastTerm(other) - lastTerm(own) || lastIndex(other) - lastIndex(own)) >= 0;
      },
    ],
    [
      '(?:den\\w+ the vote:|votes? for n\\d, although) \\w+ already voted for (n\\d) in term (\\d+)',
      ({ votes }, node, other, inTerm) =>
        votes.some(({ voter, candidate, term }) => voter === node && candidate === other && term === +inTerm),
    ],
    [
      'has (\\d) of (\\d) votes, a majority',
      ({ votes, server }, node, count, all) => {
        const own = votes.filter(
          ({ candidate, term }) => candidate === node && term === server(node).currentTerm,
        );
        return new Set(own.map(({ voter }) => voter)).size >= +count && +count > +all / 2;
      },
    ],
    [
      '(?<=A majority has [^,]+, so n\\d )commits',
      ({ server }, node) => {
        const { members, log, commitIndex } = server(node);
        return (
          members.filter((each) => termAt(server(each).log, commitIndex) === termAt(log, commitIndex))
            .length >
          members.length / 2
        );
      },
    ],
    [
      'learns? from (n\\d) that',
      ({ server }, node, leader) => {
        const { log, commitIndex } = server(node);
        return (
          commitIndex <= server(leader).commitIndex &&
          termAt(log, commitIndex) === termAt(server(leader).log, commitIndex)
        );
      },
    ],
    ['is the leader, so', ({ server }, node) => server(node).role.kind === 'leader'],
  ])('“%s” is said only when it is true', (claim, isTrue) => {
    let count = 0;
    for (const { id, trace, row } of rows)
      for (const [, subject, ...words] of row.caption.matchAll(
        new RegExp(`(n\\d(?:(?:,| and) n\\d)*) ${claim}`, 'g'),
      ))
        for (const node of subject!.match(/n\d/g)!) {
          expect(isTrue(factsAfter(trace, row.eventCount), node, ...words), `${id}: ${row.caption}`).toBe(
            true,
          );
          count++;
        }
    expect(count).toBeGreaterThan(0);
  });

  it.each([
    ['crane', 'although n2’s message confirms the log only up to entry 1'],
    ['customs', 'although its log is longer'],
    ['dry-dock', 'although the configuration n1 n2 n3 n4 isn’t committed yet'],
    ['pilot-boat', 'n3 doesn’t get the client sessions'],
    ['tide-table', 'doesn’t first confirm that it’s the leader, and n2 has committed more'],
    ['toll-bridge', 'n1 executes entry 3, although it’s a retry'],
    ['ferry', 'although it has only 2 of 5 votes'],
    ['harbour-master', 'although it’s from the earlier term'],
    ['lighthouse', 'n2 votes for n3, although it already voted for n1 in term 1'],
    ['sluice', 'although it has only 2 of 4 votes'],
    ['ticket-office', 'although the entry isn’t committed'],
    ['warehouse', 'but keeps “y=1” after it'],
  ])('%s names the broken rule', (name, words) => {
    expect(rows.flatMap(({ id, row }) => (id === `hunts/${name}` ? row.caption : [])).join(' ')).toContain(
      words,
    );
  });
});

it('marks the first entry that a follower acknowledges without storing it', async () => {
  const exercise = 'raft/append-entries';
  const text = readReferenceSolution(exercise, repoRoot).replace('follower.log.push(entry);', '');
  const { trace } = runSolution(
    exercise,
    await evaluateSolution(text),
    defaultScenarioOf(systems.find((system) => system.exercise === exercise)!),
  );
  const { rows } = buildSequence(trace, descriptionOf(exercise));
  expect(rows.map(({ caption }) => caption).join('\n')).toContain(
    'entry 1, although its log doesn’t have it',
  );
});

// The learner designs the messages and the state of raft/from-scratch, so its diagram marks nothing.
it.each(
  systems.filter(({ exercise }) => ownExercises.includes(exercise) && exercise !== 'raft/from-scratch'),
)('the diagram of $exercise opens on a wrong value for each bug in system.json', async (system) => {
  const { exercise } = system;
  const listed = JSON.parse(readText(`${repoRoot}/test/exercises/${exercise}/system.json`)) as object;
  for (const { name, text } of readBuggySolutions(exercise, repoRoot).filter(({ name }) => name in listed)) {
    const { trace } = runSolution(exercise, await evaluateSolution(text), defaultScenarioOf(system));
    const { sequence, initialRow, pageSize } = excerptOf(indexTrace(trace), descriptionOf(exercise), {
      marksWrongValues: true,
      violation: name,
    });
    const page = sequence.rows.slice(initialRow, initialRow + pageSize);
    expect
      .soft(
        page.some(({ kind, steps }) => kind === 'error' || steps.some(({ wrongValue }) => wrongValue)),
        name,
      )
      .toBe(true);
  }
});

it.each([
  [
    'aeron-cluster/auction-timers',
    'schedules-once',
    /scheduleTimer\(1, \d+\) returns false .+ doesn’t retry/,
  ],
  [
    'aeron-cluster/auction-timers',
    'sells-at-any-timer-event',
    /logged at 910 ms, which must move the deadline to 1210 ms/,
  ],
  [
    'aeron-cluster/auction-timers',
    'asks-its-own-clock-whether-a-bid-is-late',
    /reads the member’s own clock/,
  ],
  ['aeron-cluster/auction-timers', 'schedules-on-the-leader-only', /doesn’t call scheduleTimer/],
  [
    'raft/server-replication',
    'sends-heartbeats-after-it-steps-down',
    /heartbeat timer fires.+ \d+ more times/,
  ],
  [
    'capstone/fault-injection',
    'always-uses-the-first-fee-rule',
    /Under fee rule 2 .+, Ben should now have 4.80/,
  ],
  ['capstone/fault-injection', 'clears-the-records-at-midnight', /a3.* can still be retried/],
  ['total-ordering/in-order-delivery', 'delivers-across-a-gap', /applied #1\.(?!.*resend)/],
  ['total-ordering/sequencer', 'recovers-only-the-number', /disk ends at #\d\. .* recovers lacks #1/],
  ['aeron-cluster/auction-timers', 'forgets-a-sold-auction', /^[^{]* adds an item to auctions\.[^{]*$/],
  ['capstone/fault-injection', 'sends-one-entry-too-few', /leaves out entry 1/],
  ['total-ordering/idempotent-consumer', 'keeps-the-last-cent-of-an-account', /without applying it/],
])('%s marks the cause of %s, and nothing in a correct run', async (exercise, bug, cause) => {
  const scenario = defaultScenarioOf(systems.find((each) => each.exercise === exercise)!);
  const markedCaptions = async (text: string) => {
    const { trace } = runSolution(exercise, await evaluateSolution(text), scenario);
    const { rows } = buildSequence(trace, descriptionOf(exercise), { marksWrongValues: true });
    return rows.flatMap((row) => (row.steps.some(({ wrongValue }) => wrongValue) ? row.caption : []));
  };
  const { text } = readBuggySolutions(exercise, repoRoot).find(({ name }) => name === bug)!;
  expect((await markedCaptions(text))[0]).toMatch(cause);
  expect(await markedCaptions(readReferenceSolution(exercise, repoRoot))).toEqual([]);
});

it.each([
  ['raft/persist-before-reply', 'only-appends', /append\(x=3\)\. Its disk now differs/],
  ['raft/persist-before-reply', 'forgets-a-term-without-a-vote', /It writes nothing, so its disk/],
  ['raft/run-election', 'asks-in-the-term-that-is-over', /RequestVote with term 0, although it’s in term 1/],
  ['raft/run-election', 'steps-down-for-any-other-term', /goes back from term 2 to term 1/],
  ['raft/append-entries', 'deletes-what-conflicts-with-a-leader-of-an-older-term', /nothing replaces/],
])('the model check of %s first marks the cause of %s', async (exercise, bug, cause) => {
  const { text } = readBuggySolutions(exercise, repoRoot).find(({ name }) => name === bug)!;
  const { trace } = modelCheck(exercise, await evaluateSolution(text)).counterexample!;
  const { rows } = buildSequence(trace, descriptionOf(exercise), { marksWrongValues: true });
  expect(rows.find(({ steps }) => steps.some(({ wrongValue }) => wrongValue))?.caption).toMatch(cause);
});

it('doesn’t blame a leader for counting a server that a model check leaves out', async () => {
  const exercise = 'raft/append-entries';
  const { text } = readBuggySolutions(exercise, repoRoot).find(
    ({ name }) => name === 'cuts-its-log-at-a-heartbeat',
  )!;
  const { trace } = modelCheck(exercise, await evaluateSolution(text)).counterexample!;
  const { rows } = buildSequence(trace, raftDescription, { marksWrongValues: true });
  expect(rows.flatMap(({ steps }) => steps.flatMap(({ wrongValue }) => wrongValue ?? []))).toEqual([
    'deletes “y=5”',
  ]);
});
