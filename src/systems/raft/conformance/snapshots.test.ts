import { describe, expect, it } from 'vitest';
import { isRead, keyValues, raftServer, type LogRecord, type Rules } from '../index.ts';
import { snapshotAfter, snapshots } from './snapshots.ts';
import { storyOf } from './testing.ts';

const core = (rules: Partial<Rules> = {}, after = snapshotAfter) =>
  raftServer(keyValues, { isRead, preVote: false, rules, snapshotAfter: after });
type Core = ReturnType<typeof core>;
type Records = readonly LogRecord<Readonly<Record<string, number>>, unknown>[];

/** Restarts with different log records from those on its disk. */
function remembering(change: (records: Records) => Records): Core {
  const server = core();
  return {
    ...server,
    step(state, input) {
      if (input.kind !== 'start' || input.disk['log'] === undefined) return server.step(state, input);
      const log = change(input.disk['log'] as Records);
      return server.step(state, { ...input, disk: { ...input.disk, log } });
    },
  };
}

describe('a trial of snapshots finds', () => {
  it('logs that are never shortened', () => {
    expect(storyOf(snapshots, /logs short/, core({}, Infinity))).toMatch(/has \d+ entries/);
  });

  it('a follower that accepts no snapshot after it was cut off or down', () => {
    const server = core({ installSnapshot: () => null });
    expect(storyOf(snapshots, /partitioned server/, server)).toMatch(
      /not all servers have the latest commit index/,
    );
    expect(storyOf(snapshots, /restarted server/, server)).toMatch(
      /not all servers have the latest commit index/,
    );
  });

  it('a server that loses the log entries after a snapshot when it crashes', () => {
    const server = remembering((records) => records.filter(({ kind }) => kind === 'snapshot'));
    expect(storyOf(snapshots, /all servers crash/, server)).not.toBe('');
  });

  it('a server that forgets its machine when it restarts with a snapshot', () => {
    const server = remembering((records) =>
      records.map((record) =>
        record.kind === 'snapshot' ? { ...record, snapshot: { ...record.snapshot, machine: {} } } : record,
      ),
    );
    expect(storyOf(snapshots, /restores its snapshot/, server)).not.toBe('');
  });
});
