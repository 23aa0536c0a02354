import { beforeAll, describe, expect, it } from 'vitest';
import { createWorld, type Script } from '../../sim/index.ts';
import { entryAt, lastIndex } from './log.ts';
import { raftServer } from './step.ts';
import { commandListMachine, type TestServerState } from './testing.ts';

/**
 * Figure 3 of the paper: the properties that always hold. They are checked after every event of runs in which servers
 * crash, pause and are disconnected, and messages are lost, duplicated and reordered.
 */
interface StateChange {
  readonly name: string;
  readonly before: TestServerState | undefined;
  readonly server: TestServerState;
}

const names = ['n1', 'n2', 'n3', 'n4', 'n5'];
const until = 4_000;

const script: Script<string> = [
  { at: 0, intervention: { kind: 'random-faults', of: 'crashes', every: 500, duration: [50, 400], until } },
  { at: 0, intervention: { kind: 'random-faults', of: 'pauses', every: 700, duration: [100, 400], until } },
  {
    at: 0,
    intervention: { kind: 'random-faults', of: 'partitions', every: 600, duration: [100, 500], until },
  },
  ...Array.from({ length: 60 }, (_, n) => ({
    at: 200 + 60 * n,
    intervention: { kind: 'request', client: `c${n}`, to: names[n % 5]!, command: `x${n}` } as const,
  })),
];

/** Each server, after each change of its state. */
function recordRun(seed: number): readonly StateChange[] {
  const program = raftServer<readonly string[], string>(commandListMachine, {
    snapshotAfter: seed % 2 ? 8 : 1_000,
  });
  const world = createWorld({
    seed,
    nodes: Object.fromEntries(names.map((name) => [name, program])),
    clients: { retryAfter: 200, maxAttempts: 30 },
    faults: { network: { loss: 0.05, duplication: 0.05, reordering: 0.1 } },
    script,
    trace: false,
  });
  const known = new Map<string, TestServerState>();
  const changes: StateChange[] = [];
  const recordChanges = () => {
    for (const name of names) {
      const server = world.state(name);
      if (known.get(name) === server) continue;
      changes.push({ name, before: known.get(name), server });
      known.set(name, server);
    }
    return undefined;
  };
  world.run({ until: until + 1_000, stopIf: recordChanges });
  return changes;
}

describe('at all times', () => {
  const runs: (readonly StateChange[])[] = [];
  beforeAll(() => {
    for (let seed = 1; seed <= 30; seed++) runs.push(recordRun(seed));
  });

  /** A value that is recorded for a key must never change. */
  const expectOne = (
    of: (change: StateChange, note: (key: unknown, value: unknown) => void) => void,
  ): number => {
    let noted = 0;
    for (const changes of runs) {
      const all = new Map<unknown, unknown>();
      for (const change of changes)
        of(change, (key, value) => {
          noted += 1;
          if (!all.has(key)) all.set(key, value);
          else if (all.get(key) !== value) expect(value).toBe(all.get(key));
        });
    }
    return noted;
  };

  it('at most one server leads in a term (Election Safety, §5.2)', () => {
    const elections = expectOne(({ name, server }, note) => {
      if (server.role.kind === 'leader') note(server.currentTerm, name);
    });
    expect(elections).toBeGreaterThan(100);
  });

  it('a leader only appends to its log (Leader Append-Only, §5.3)', () => {
    let appended = 0;
    for (const { before, server } of runs.flat()) {
      const leads = before?.role.kind === 'leader' && server.role.kind === 'leader';
      if (!leads || before.log === server.log || before.currentTerm !== server.currentTerm) continue;
      expect(lastIndex(server.log)).toBeGreaterThanOrEqual(lastIndex(before.log));
      for (let index = server.log.base.index + 1; index <= lastIndex(before.log); index++)
        expect(entryAt(server.log, index)).toBe(entryAt(before.log, index));
      appended += 1;
    }
    expect(appended).toBeGreaterThan(100);
  });

  it('entries with the same index and term are equal, and so are those before them (Log Matching, §5.3)', () => {
    const entries = expectOne(({ server: { log } }, note) => {
      let before = log.base.term;
      log.entries.forEach((entry, n) => {
        const index = log.base.index + n + 1;
        note(`${index} of term ${entry.term}`, `${JSON.stringify(entry)} after term ${before}`);
        before = entry.term;
      });
    });
    expect(entries).toBeGreaterThan(10_000);
  });

  it('a leader has every entry that was committed before its term (Leader Completeness, §5.4)', () => {
    let leaders = 0;
    for (const changes of runs) {
      const committed = new Map<number, unknown>();
      for (const { before, server } of changes) {
        if (server.role.kind === 'leader' && before?.role.kind !== 'leader') {
          for (const [index, entry] of committed)
            if (index > server.log.base.index) expect(JSON.stringify(entryAt(server.log, index))).toBe(entry);
          leaders += 1;
        }
        const { log, commitIndex } = server;
        for (let index = Math.max(log.base.index, committed.size) + 1; index <= commitIndex; index++)
          committed.set(index, JSON.stringify(entryAt(log, index)));
      }
    }
    expect(leaders).toBeGreaterThan(30);
  });

  it('no two servers apply different entries at the same index (State Machine Safety, §5.4.3)', () => {
    const applied = expectOne(({ server }, note) => note(server.lastApplied, JSON.stringify(server.machine)));
    expect(applied).toBeGreaterThan(1_000);
  });
});
