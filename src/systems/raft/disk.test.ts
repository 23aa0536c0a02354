import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createWorld, type Disk, type Effect, type Script } from '../../sim/index.ts';
import { restore, diskWrites } from './disk.ts';
import { newServer } from './server.ts';
import { raftServer } from './step.ts';
import {
  command,
  commandListMachine,
  logWithTerms,
  testServerWith,
  type TestServerState,
} from './testing.ts';

const persistent = ({ currentTerm, votedFor, log, snapshot }: TestServerState) => ({
  currentTerm,
  votedFor,
  log,
  snapshot,
});
const fresh = newServer('n1', ['n1', 'n2', 'n3'], commandListMachine.initial);

/** The content of a disk after these writes. */
function applyWrites(disk: Disk, effects: readonly Effect<unknown>[]): Disk {
  return effects.reduce<Disk>((before, effect) => {
    if (effect.kind === 'persist') return { ...before, [effect.key]: effect.value };
    if (effect.kind !== 'append') return before;
    return { ...before, [effect.key]: [...((before[effect.key] as unknown[]) ?? []), effect.record] };
  }, disk);
}

const snapshot = {
  last: { index: 2, term: 1 },
  members: ['n1', 'n2', 'n3'],
  machine: ['c1', 'c2'],
  sessions: [],
};

describe('writes', () => {
  it('are empty if no persistent state has changed', () => {
    const before = testServerWith({ log: logWithTerms(1, 1) });
    const after: TestServerState = { ...before, commitIndex: 2, role: { kind: 'follower', leader: 'n2' } };
    expect(diskWrites(before, after)).toEqual([]);
  });

  it('append the new entries of a log, and sync once', () => {
    const before = testServerWith({ log: logWithTerms(1) });
    expect(diskWrites(before, { ...before, log: logWithTerms(1, 1, 1) })).toEqual([
      { kind: 'append', key: 'log', record: { kind: 'entry', index: 2, entry: command(1, 2) }, sync: false },
      { kind: 'append', key: 'log', record: { kind: 'entry', index: 3, entry: command(1, 3) }, sync: true },
    ]);
  });

  it('start at the first entry that has changed', () => {
    const before = testServerWith({ log: logWithTerms(1, 1, 1, 1) });
    const [first, second] = before.log.entries;
    const log = { ...before.log, entries: [first!, second!, command(2, 3)] };
    expect(diskWrites(before, { ...before, log })).toMatchObject([{ kind: 'append', record: { index: 3 } }]);
  });

  it('put a snapshot and the remaining log in one write, so that no crash can separate them', () => {
    const before = testServerWith({ log: logWithTerms(1, 1, 2) });
    const log = { base: snapshot.last, entries: [command(2, 3)] };
    const records = [
      { kind: 'snapshot', snapshot },
      { kind: 'entry', index: 3, entry: command(2, 3) },
    ];
    expect(diskWrites(before, { ...before, log, snapshot })).toEqual([
      { kind: 'persist', key: 'log', value: records },
    ]);
  });
});

describe('restore', () => {
  it('returns a new server if the disk is empty', () => {
    expect(restore(fresh, {})).toEqual(fresh);
  });

  it('skips a torn record, and reads the records after it', () => {
    const record = (index: number, term: number) => ({ kind: 'entry', index, entry: command(term, index) });
    const log = [record(1, 1), record(2, 1), { torn: true }, record(3, 2)];
    expect(restore(fresh, { log }).log).toEqual(logWithTerms(1, 1, 2));
  });

  it('lets a record replace the entry at its index, and all entries after it', () => {
    const record = (index: number, term: number) => ({ kind: 'entry', index, entry: command(term, index) });
    expect(restore(fresh, { log: [record(1, 1), record(2, 1), record(3, 1), record(2, 3)] }).log).toEqual(
      logWithTerms(1, 3),
    );
  });

  it('restores the machine from the snapshot, without the entries that were committed later', () => {
    const log = [
      { kind: 'snapshot', snapshot },
      { kind: 'entry', index: 3, entry: command(2, 3) },
    ];
    expect(restore(fresh, { log })).toMatchObject({ machine: ['c1', 'c2'], commitIndex: 2, lastApplied: 2 });
  });

  it('finds the latest configuration, whether it is in the log or in the snapshot', () => {
    const change = { term: 2, kind: 'configuration', members: ['n1', 'n2'], client: 'adm', request: 1 };
    const withMembers = { ...snapshot, members: ['n1', 'n2', 'n3', 'n4'] };
    expect(restore(fresh, { log: [{ kind: 'snapshot', snapshot: withMembers }] }).members).toHaveLength(4);
    const records = [
      { kind: 'snapshot', snapshot: withMembers },
      { kind: 'entry', index: 3, entry: change },
    ];
    expect(restore(fresh, { log: records }).members).toEqual(['n1', 'n2']);
  });

  it('keeps an entry that was stored after a snapshot from another server replaced a log that did not match', () => {
    const { step } = raftServer<readonly string[], string>(commandListMachine);
    const old = testServerWith({ log: logWithTerms(1, 1, 1, 1, 1), currentTerm: 2 });
    let disk = applyWrites({}, diskWrites(fresh, old));
    const withMembers = { ...snapshot, last: { index: 3, term: 2 } };
    const next = { prevLogIndex: 3, prevLogTerm: 2, entries: [command(2, 4)], leaderCommit: 4 };
    let state: TestServerState = old;
    for (const message of [
      { kind: 'InstallSnapshot', term: 2, snapshot: withMembers, round: 1 },
      { kind: 'AppendEntries', term: 2, round: 1, ...next },
    ] as const) {
      const result = step(state, { kind: 'message', clock: 0, from: 'n2', message });
      state = result.state;
      disk = applyWrites(disk, result.effects);
    }
    expect(restore(fresh, disk).log).toEqual({ base: withMembers.last, entries: [command(2, 4)] });
  });
});

describe('the disk', () => {
  it('always contains the persistent state of the server, whatever happens', () => {
    const names = ['n1', 'n2', 'n3'];
    fc.assert(
      fc.property(fc.integer(), fc.constantFrom(3, 7, 1_000), (seed, snapshotAfter) => {
        const program = raftServer<readonly string[], string>(commandListMachine, {
          snapshotAfter,
          entriesPerMessage: 3,
        });
        const disks = new Map<string, Disk>(names.map((name) => [name, {}]));
        const checked = (name: string): typeof program => ({
          init: program.init,
          step(before, input) {
            const result = program.step(before, input);
            disks.set(name, applyWrites(disks.get(name)!, result.effects));
            expect(persistent(restore(program.init(name, names), disks.get(name)!))).toEqual(
              persistent(result.state),
            );
            return result;
          },
        });
        const until = 2_500;
        const script: Script<string> = [
          {
            at: 0,
            intervention: { kind: 'random-faults', of: 'crashes', every: 400, duration: [50, 400], until },
          },
          {
            at: 0,
            intervention: {
              kind: 'random-faults',
              of: 'partitions',
              every: 400,
              duration: [100, 500],
              until,
            },
          },
          ...Array.from({ length: 40 }, (_, n) => ({
            at: 200 + 50 * n,
            intervention: { kind: 'request', client: `c${n}`, to: names[n % 3]!, command: `x${n}` } as const,
          })),
        ];
        createWorld({
          seed,
          nodes: Object.fromEntries(names.map((name) => [name, checked(name)])),
          faults: { network: { loss: 0.1, duplication: 0.1, reordering: 0.2 } },
          clients: { retryAfter: 150, maxAttempts: 10 },
          script,
        }).run({ until });
      }),
      { numRuns: 25 },
    );
  });
});
