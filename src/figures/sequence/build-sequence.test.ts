import { describe, expect, it } from 'vitest';
import type { Trace } from '../../sim/index.ts';
import { stateOf } from '../../sim/trace/node-states.ts';
import { defaultScenarioOf, descriptionOf, runSolution, systems } from '../../systems/harness/index.ts';
import { lastIndex } from '../../systems/raft/log.ts';
import { faultFreeScript, faultyScript, runRaftCluster } from '../testing.ts';
import { buildSequence } from './build-sequence.ts';
import { rowIndexAt } from './find-row.ts';
import type { Sequence, SequenceRow } from './types.ts';
import { looksSame } from './visible-state.ts';
import { raftDescription } from '../../systems/raft/description/index.ts';
import { readRaftState } from '../../systems/raft/description/server-state.ts';

const randomFaults = `latency 5ms to 25ms
loss 5%
duplication 5%
${Array.from({ length: 8 }, (_, at) => `at ${300 + at * 200}ms client c${at} sends add x ${at} to n1`).join('\n')}
at 0ms crashes every 400ms for 50ms to 300ms until 1800ms
at 0ms pauses every 600ms for 50ms to 400ms until 1800ms
at 0ms partitions every 500ms for 100ms to 400ms until 1800ms
until 2200ms`;

const raftRuns = Array.from({ length: 40 }, (_, seed) => {
  const trace = runRaftCluster(
    seed % 2 ? 3 : 5,
    seed % 4 < 2 ? randomFaults : faultyScript,
    { preVote: seed % 3 === 0 },
    seed,
  );
  return { trace, sequence: buildSequence(trace, raftDescription, { marksWrongValues: true }) };
});

const otherRuns = systems.map((system) => {
  const { trace } = runSolution(system.exercise, {}, defaultScenarioOf(system));
  return {
    trace,
    sequence: buildSequence(trace, descriptionOf(system.exercise), { marksWrongValues: true }),
  };
});

const runs = [...raftRuns, ...otherRuns];

describe('in every run', () => {
  it('no value of a correct system is marked as wrong', () => {
    const rows = runs.flatMap(({ sequence }) => sequence.rows);
    expect(
      rows.filter(({ steps }) => steps.some(({ wrongValue }) => wrongValue)).map(({ caption }) => caption),
    ).toEqual([]);
  });

  it('times and positions never go backward', () => {
    for (const { sequence } of runs) {
      const times = sequence.rows.flatMap(({ at, endsAt }) => [at, endsAt]);
      expect(times).toEqual(times.toSorted((one, other) => one - other));
      const ids = sequence.rows.map(({ id }) => id);
      expect(ids).toEqual([...new Set(ids)].toSorted((one, other) => one - other));
    }
  });

  it('every change of visible state has a row, in the order of the trace', () => {
    for (const { trace, sequence } of raftRuns)
      for (const node of trace.nodes) {
        const column = sequence.columnOf.get(node)!;
        const drawn = sequence.rows.flatMap(({ steps }) => steps.filter((step) => step.node === node));
        const indexes = drawn.map(({ index }) => index);
        expect(indexes).toEqual(indexes.toSorted((one, other) => one - other));
        let state = { ...sequence.initial[column], status: undefined };
        trace.events.forEach((event, index) => {
          if (!('state' in event) || event.node !== node || (event.kind === 'start' && event.at === 0))
            return;
          const next = { ...raftDescription.state(event.state, node), status: undefined };
          if (!looksSame(state, next)) expect(indexes).toContain(index);
          state = next;
        });
        const last = sequence.rows.at(-1)!.after[column];
        expect(looksSame({ ...last, status: undefined }, state)).toBe(true);
      }
  });

  it('every row has a caption without gaps, and every arrow ends as it does in the trace', () => {
    for (const { trace, sequence } of runs)
      for (const { caption, arrows, at, endsAt } of sequence.rows) {
        expect(caption).toMatch(/^\S.+\.$/);
        expect(caption).not.toMatch(/undefined|NaN|\[object| \.| {2}/);
        for (const { message, end } of arrows.filter(({ end }) => end !== 'delayed')) {
          const event = trace.events[message.end!.event]!;
          expect(event).toMatchObject({ kind: end === 'lost' ? 'lose' : 'deliver', id: message.id });
          expect(event.at).toBeLessThanOrEqual(endsAt);
          if (end === 'arrived') expect(event.at).toBeGreaterThanOrEqual(at);
        }
      }
  });
});

describe('in Raft runs with faults', () => {
  /** A server's state after its last step in a row, read from the trace. */
  const serverAfter = (trace: Trace, row: SequenceRow, node: string) =>
    readRaftState(stateOf(trace, node, row.steps.findLast((step) => step.node === node)!.index))!;
  type Check = (server: ReturnType<typeof serverAfter>, words: readonly string[], trace: Trace) => boolean;

  it.each<[RegExp, Check]>([
    [
      /(n\d) has (\d) of (\d) votes, a majority, so it becomes the leader of term (\d+)/g,
      ({ role, currentTerm }, [votes, all, term], { nodes }) =>
        role === 'leader' && currentTerm === +term! && +all! === nodes.length && +votes! > nodes.length / 2,
    ],
    [
      /(n\d) has (\d) of (\d) votes\. A majority/g,
      ({ role, votes }, [count, all]) =>
        role === 'candidate' && votes.length === +count! && +count! < +all! / 2,
    ],
    [/(n\d) votes? for (n\d):/g, ({ votedFor }, [candidate]) => votedFor === candidate],
    [/(n\d) denies the vote: it already voted for (n\d)/g, ({ votedFor }, [other]) => votedFor === other],
    [
      /(n\d) rejects n\d’s message: it is already in term (\d+)/g,
      ({ currentTerm }, [term]) => currentTerm === +term!,
    ],
    [
      /(n\d) rejects n\d’s message: its log lacks entry (\d+)/g,
      ({ log }, [index]) => lastIndex(log) < +index!,
    ],
    [
      /(n\d) sees term (\d+), which is higher than (\d+), so it steps down/g,
      ({ role, currentTerm }, [term, old]) => role === 'follower' && currentTerm === +term! && +old! < +term!,
    ],
    [
      /A majority has [^,]+, so (n\d) commits/g,
      ({ matchIndex, commitIndex }, _, { nodes }) =>
        1 + Object.values(matchIndex!).filter((index) => index >= commitIndex).length > nodes.length / 2,
    ],
    [/(n\d) is the leader, so it appends/g, ({ role }) => role === 'leader'],
    [/(n\d) isn’t the leader/g, ({ role }) => role !== 'leader'],
  ])('%s is said only when it is true', (claim, isTrue) => {
    let count = 0;
    for (const { trace, sequence } of raftRuns)
      for (const row of sequence.rows)
        for (const [, node, ...words] of row.caption.matchAll(claim)) {
          expect(isTrue(serverAfter(trace, row, node!), words, trace), row.caption).toBe(true);
          count++;
        }
    expect(count).toBeGreaterThan(0);
  });

  it('a correct server is never said to break a rule, and every denied vote has a reason', () => {
    const captions = raftRuns.flatMap(({ sequence }) => sequence.rows.map(({ caption }) => caption));
    expect(
      captions.filter((caption) => /although|is accepted|counts a vote|the vote\./.test(caption)),
    ).toEqual([]);
  });
});

describe('rows', () => {
  const run = (lines = '') => runRaftCluster(3, `${faultFreeScript}${lines}\nuntil 400ms`);
  const summary = ({ rows }: Sequence) =>
    rows.map(({ at, label, arrows }) =>
      [at, label, ...arrows.map(({ message, end }) => `${message.from}>${message.to} ${end}`)].join(' | '),
    );

  it('merge a broadcast and its equal replies, and leave out routine heartbeats', () => {
    expect(summary(buildSequence(run(), raftDescription, { until: 199 })).slice(0, 3)).toEqual([
      '100 | timeout',
      '110 | RequestVote, term 1 | n1>n2 arrived | n1>n3 arrived',
      '120 | vote granted | n2>n1 arrived | n3>n1 arrived',
    ]);
    expect(buildSequence(run(), raftDescription, { from: 300 }).rows).toEqual([]);
    expect(buildSequence(run(), raftDescription, { from: 300, showsMessage: () => true }).rows).not.toEqual(
      [],
    );
  });

  it('show a delayed message when it is sent and when it arrives', () => {
    const sequence = buildSequence(
      runRaftCluster(3, 'delay message 1 from n1 to n3 by 15ms\nfire election of n1\nuntil 28ms'),
      raftDescription,
    );
    expect(summary(sequence)[1]).toBe('10 | RequestVote, term 1 | n1>n2 arrived | n1>n3 delayed');
    expect(sequence.rows[rowIndexAt(sequence, 25)]).toMatchObject({ at: 25, sentAt: 0 });
  });

  it('include a vote that changes no visible state, even if the run ends before the reply arrives', () => {
    const { rows } = buildSequence(
      runRaftCluster(2, 'fire election of n1\nfire election of n2\nuntil 15ms'),
      raftDescription,
    );
    expect(rows.map(({ caption }) => caption)).toEqual([
      'n1 and n2’s election timers fire, so they become candidates in term 1 and vote for themselves.',
      'n2 denies the vote: it already voted for itself in term 1.',
      'n1 denies the vote: it already voted for itself in term 1.',
    ]);
  });

  it('keep a change whose message is hidden', () => {
    const { columns, rows } = buildSequence(run(), raftDescription, {
      columns: { n2: 'Follower' },
      from: 215,
      until: 220,
    });
    expect(columns).toEqual(['Follower']);
    expect(rows).toMatchObject([{ kind: 'local', arrows: [], caption: 'Follower stores “x=1”.' }]);
  });

  it('take a figure’s own labels, states and captions', () => {
    const { rows } = buildSequence(run(), raftDescription, {
      until: 120,
      state: ({ role }) => ({ role }),
      label: ({ from }) => (from === 'n1' ? 'Vote for me' : undefined),
      caption: (row) => (row.kind === 'local' ? `First: ${row.caption}` : undefined),
    });
    expect(rows.map(({ label }) => label)).toEqual(['timeout', 'Vote for me', 'vote granted']);
    expect(rows[0]!.caption).toMatch(/^First: n1’s election timer fires/);
    expect(rows[2]!.after.at(-3)).toEqual({ role: 'leader' });
  });
});

it('says that several candidates become followers', () => {
  const script = `latency 10ms
at 0ms fire election of n2
at 0ms fire election of n3
at 1ms fire election of n1
at 2ms fire election of n1
until 50ms`;
  const { rows } = buildSequence(runRaftCluster(3, script), raftDescription);
  expect(rows.map(({ caption }) => caption).join(' ')).toContain('so they become followers.');
});
