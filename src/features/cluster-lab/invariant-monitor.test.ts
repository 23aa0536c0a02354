import { describe, expect, it } from 'vitest';
import type { NodeId, Trace, TraceEvent } from '../../sim/index.ts';
import {
  createInvariantMonitor,
  linearizabilityInvariantName,
  simulatorRulesInvariantName,
  violationsIn,
} from './invariant-monitor.ts';

const traceOf = (...events: readonly TraceEvent[]): Trace => ({
  version: 1,
  seed: 1,
  nodes: ['n1', 'n2'],
  clients: ['c1', 'c2'],
  script: [],
  events,
  omitted: 0,
});

const leads = (node: NodeId, currentTerm: number, at: number): TraceEvent => ({
  kind: 'timer',
  node,
  at,
  timer: 'election',
  state: { currentTerm, votedFor: node, log: [], role: 'leader', commitIndex: 0, lastApplied: 0 },
});

const invoked = (client: NodeId, at: number, command: string): TraceEvent => ({
  kind: 'invoke',
  node: client,
  at,
  to: 'n1',
  request: at,
  command,
});
const returned = (client: NodeId, request: number, at: number, output: number | null): TraceEvent => ({
  kind: 'return',
  node: client,
  at,
  from: 'n1',
  request,
  reply: { kind: 'done', output },
});

/** Two leaders in one term, then a stale read, and then a node that throws. */
const events = [
  leads('n1', 1, 5),
  invoked('c1', 10, 'set x 1'),
  leads('n2', 1, 15),
  returned('c1', 10, 20, 1),
  invoked('c2', 30, 'get x'),
  returned('c2', 30, 40, null),
  invoked('c2', 50, 'get x'),
  returned('c2', 50, 60, null),
  { kind: 'error', node: 'n1', at: 70, message: 'n1 threw.' },
] as const satisfies readonly TraceEvent[];

describe('the monitor', () => {
  it('finds the first violation of each invariant, and where it is', () => {
    const monitor = createInvariantMonitor();
    expect(monitor.check(traceOf(...events))).toBe(true);
    expect(violationsIn(monitor.statuses())).toMatchObject([
      { invariant: 'Election Safety', message: 'n1 and n2 are both leaders of term 1.', after: 3 },
      {
        invariant: linearizabilityInvariantName,
        message: expect.stringContaining('c2’s “get x” (30 to 40 ms)'),
        after: 6,
      },
      { invariant: simulatorRulesInvariantName, message: 'n1 threw.', after: 9 },
    ]);
  });

  it('finds a violation after another that never ends', () => {
    const monitor = createInvariantMonitor();
    // n1's term stays lower than it was.
    monitor.check(traceOf(leads('n1', 9, 1), leads('n1', 1, 2), leads('n2', 2, 3), leads('n1', 2, 4)));
    expect(violationsIn(monitor.statuses()).map(({ invariant }) => invariant)).toEqual([
      'Monotonic terms and indexes',
      'Election Safety',
    ]);
  });

  it('finds the same when the run arrives in parts', () => {
    const [whole, incremental] = [createInvariantMonitor(), createInvariantMonitor()];
    whole.check(traceOf(...events));
    for (let end = 0; end <= events.length; end++) incremental.check(traceOf(...events.slice(0, end)));
    expect(violationsIn(incremental.statuses())).toEqual(violationsIn(whole.statuses()));
  });

  it('yields when its time slice ends, and continues from there', () => {
    const long = traceOf(...Array.from({ length: 400 }, (_, at) => leads('n1', 1, at)), leads('n2', 1, 400));
    const monitor = createInvariantMonitor();
    let turns = 1;
    while (!monitor.check(long, () => true)) turns += 1;
    expect(turns).toBe(7);
    expect(violationsIn(monitor.statuses())).toHaveLength(1);
  });

  it('reports that it cannot read the state of a learner’s node, and checks everything else', () => {
    const odd = (node: NodeId, log: readonly unknown[], at: number): TraceEvent => ({
      kind: 'timer',
      node,
      at,
      timer: 'x',
      state: { currentTerm: at, log, role: 'follower', commitIndex: 0, lastApplied: 0 },
    });
    const monitor = createInvariantMonitor();
    monitor.check(traceOf(odd('n1', [null], 1), odd('n2', [{ term: 2 }], 2), events[8], leads('n2', 1, 80)));
    expect(violationsIn(monitor.statuses())).toMatchObject([
      {
        invariant: 'Valid server states',
        message: expect.stringContaining('cannot be checked'),
        after: 1,
      },
      { invariant: simulatorRulesInvariantName, message: 'n1 threw.', after: 3 },
    ]);
    expect(monitor.statuses()).toContainEqual({
      invariant: linearizabilityInvariantName,
      kind: 'unknown',
      message: 'Part of this run couldn’t be checked.',
    });
  });

  it('reports nothing for a run that keeps all invariants', () => {
    const monitor = createInvariantMonitor();
    monitor.check(traceOf(events[0], events[1], events[3], events[4], returned('c2', 30, 40, 1)));
    expect(violationsIn(monitor.statuses())).toEqual([]);
  });
});
