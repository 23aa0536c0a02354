import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createWorld, type Script, type PartialFaults, type Trace } from '../../../sim/index.ts';
import { redirectTarget } from '../request.ts';
import { journal } from '../journal-machine.ts';
import { quorumMember, type QuorumMemberState } from './member.ts';

type Member = QuorumMemberState<readonly string[], string, number>;

interface RunOptions {
  readonly seed?: number;
  readonly size?: number;
  readonly requests?: number;
  readonly acks?: 'majority' | 'all';
  readonly faults?: PartialFaults;
  readonly script?: Script<string>;
  readonly until?: number;
}

/** Runs a group with requests from two clients, one every 20 ms, and a script of faults. */
function run({ seed = 1, size = 3, requests = 10, acks, faults, script = [], until = 6_000 }: RunOptions) {
  const names = ['n1', 'n2', 'n3', 'n4', 'n5'].slice(0, size);
  const requestLines: Script<string> = Array.from({ length: requests }, (_, index) => ({
    at: 10 + 20 * index,
    intervention: { kind: 'request', client: index % 2 ? 'bo' : 'ana', to: 'n1', command: `c${index}` },
  }));
  const world = createWorld({
    seed,
    nodes: Object.fromEntries(names.map((name) => [name, quorumMember(journal, { acks })])),
    faults,
    clients: { retryAfter: 150, maxAttempts: 60, redirect: redirectTarget },
    script: [...requestLines, ...script],
  });
  world.run({ until });
  return { members: names.map((name) => world.state(name) as Member), trace: world.trace() };
}

const returns = ({ events }: Trace) => events.flatMap((event) => (event.kind === 'return' ? [event] : []));

/** The group must never apply two commands at one position, or one command at two positions. */
function expectOneOrder({ events }: Trace) {
  const at = new Map<number, unknown>();
  for (const event of events) {
    if (event.kind !== 'apply') continue;
    expect(at.get(event.position) ?? event.command).toBe(event.command);
    at.set(event.position, event.command);
  }
  expect(new Set(at.values()).size).toBe(at.size);
  expect([...at.keys()].sort((a, b) => a - b)).toEqual(Array.from(at, (_, index) => index + 1));
}

describe('a group with a leader and a majority', () => {
  it('applies the same commands in the same order everywhere', () => {
    const { members, trace } = run({});
    expect(members[0]!.machine).toHaveLength(10);
    for (const { machine } of members) expect(machine).toEqual(members[0]!.machine);
    expect(returns(trace)).toHaveLength(10);
  });

  it('continues without a slow member, and brings it up to date when it returns', () => {
    const script: Script<string> = [
      { at: 5, intervention: { kind: 'pause', node: 'n3' } },
      { at: 1_000, intervention: { kind: 'resume', node: 'n3' } },
    ];
    const before = run({ script, until: 900 });
    expect(returns(before.trace)).toHaveLength(10);
    expect(before.members[2]!.machine).toHaveLength(0);
    expect(run({ script }).members[2]!.machine).toHaveLength(10);
  });

  it('commits nothing while a member is paused, if all members are needed', () => {
    const away: Script<string> = [{ at: 5, intervention: { kind: 'pause', node: 'n3' } }];
    expect(returns(run({ acks: 'all' }).trace)).toHaveLength(10);
    expect(returns(run({ acks: 'all', script: away }).trace)).toHaveLength(0);
  });

  it('commits nothing without a majority', () => {
    const { trace, members } = run({
      script: [
        { at: 5, intervention: { kind: 'crash', node: 'n2' } },
        { at: 5, intervention: { kind: 'crash', node: 'n3' } },
      ],
    });
    expect(returns(trace)).toHaveLength(0);
    expect(members[0]!.commit).toBe(0);
  });

  it('gets a new leader when the first one crashes, and keeps every committed entry', () => {
    const { members, trace } = run({ script: [{ at: 110, intervention: { kind: 'crash', node: 'n1' } }] });
    expect(returns(trace)).toHaveLength(10);
    expect(new Set(members[1]!.machine).size).toBe(10);
    expect(members[2]!.machine).toEqual(members[1]!.machine);
    expectOneOrder(trace);
  });

  it('does not let an isolated leader commit, and replaces its log when it returns', () => {
    const { members, trace } = run({
      script: [
        { at: 110, intervention: { kind: 'partition', groups: [['n1'], ['n2', 'n3']] } },
        { at: 900, intervention: { kind: 'heal-all' } },
      ],
    });
    expect(returns(trace)).toHaveLength(10);
    for (const { machine } of members) expect(machine).toEqual(members[0]!.machine);
    expectOneOrder(trace);
  });

  it('adopts the log of the latest leader, not the longest log', () => {
    const stranded: Script<string> = Array.from({ length: 12 }, (_, index) => ({
      at: 80 + index,
      intervention: { kind: 'request', client: 'cy', to: 'n1', command: `stranded ${index}` },
    }));
    const { members, trace } = run({
      script: [
        { at: 70, intervention: { kind: 'partition', groups: [['n1', 'cy'], ['n2', 'n3']] } }, // oxfmt-ignore
        ...stranded,
        { at: 1_000, intervention: { kind: 'crash', node: 'n2' } },
        { at: 1_001, intervention: { kind: 'crash', node: 'n3' } },
        { at: 1_002, intervention: { kind: 'heal-all' } },
        { at: 1_003, intervention: { kind: 'restart', node: 'n3' } },
      ],
    });
    expect(returns(trace)).toHaveLength(22);
    expect(members[0]!.machine).toEqual(members[2]!.machine);
    expectOneOrder(trace);
  });

  it('keeps one order and every acknowledged command despite crashes, cuts and message loss', () => {
    const node = fc.constantFrom('n1', 'n2', 'n3', 'n4', 'n5');
    const time = fc.integer({ min: 0, max: 1_500 });
    const fault = fc.oneof(
      fc.record({
        kind: fc.constantFrom('crash' as const, 'restart' as const, 'pause' as const, 'resume' as const),
        node,
      }),
      fc
        .uniqueArray(node, { minLength: 2, maxLength: 2 })
        .map(([from, to]) => ({ kind: 'cut' as const, from: from!, to: to!, directions: 'one' as const })),
      fc.constant({ kind: 'heal-all' as const }),
    );
    const scripts = fc.array(fc.record({ at: time, intervention: fault }), { minLength: 8, maxLength: 30 });
    const recovery: Script<string> = [
      { at: 1_600, intervention: { kind: 'heal-all' } },
      ...['n1', 'n2', 'n3', 'n4', 'n5'].flatMap((name): Script<string> => [
        { at: 1_600, intervention: { kind: 'restart', node: name } },
        { at: 1_600, intervention: { kind: 'resume', node: name } },
      ]),
    ];
    const safety = fc.property(fc.nat(10_000), scripts, (seed, script) => {
      const { members, trace } = run({
        seed,
        size: 5,
        requests: 60,
        faults: { network: { loss: 0.1, duplication: 0.1, reordering: 0.2 } },
        script: [...script, ...recovery],
        until: 3_500,
      });
      expectOneOrder(trace);
      for (const { machine } of members) expect(machine).toEqual(members[0]!.machine);
      expect(returns(trace)).toHaveLength(60);
      for (const { reply } of returns(trace)) {
        const { position, output } = reply as { position: number; output: number };
        expect(output).toBe(position);
      }
    });
    fc.assert(safety, { numRuns: 120, seed: 20261124 });
  });
});
