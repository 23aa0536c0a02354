import { lighthouse } from '../../../../src/systems/raft/hunts/lighthouse.ts';
import { mapServerInputs } from '../../../../src/systems/raft/hunts/inject-bug.ts';
import { lastIndex } from '../../../../src/systems/raft/log.ts';
import { diskWrites, type RaftDiskRecord } from '../../../../src/systems/raft/disk.ts';
import { standardRules } from '../../../../src/systems/raft/rules.ts';
import { isTorn, type Disk } from '../../../../src/sim/index.ts';
import type { PlantedBug } from './types.ts';

export const persistenceBugs: readonly PlantedBug[] = [
  {
    name: 'answers before it writes',
    seed: 134,
    rules: { persistFirst: (before, after, effects) => [...effects, ...diskWrites(before, after)] },
  },
  { ...lighthouse.bug, seed: 19 },
  {
    name: 'does not store its term and vote',
    seed: 1,
    rules: {
      persistFirst: (before, after, effects) => {
        const { currentTerm, votedFor } = before;
        return standardRules.persistFirst(before, { ...after, currentTerm, votedFor }, effects);
      },
    },
  },
  {
    name: 'writes its vote without waiting for the disk',
    seed: 1,
    rules: {
      persistFirst: (before, after, effects) =>
        standardRules
          .persistFirst(before, after, effects)
          .map((effect) =>
            effect.kind === 'persist' && effect.key === 'vote' ? { ...effect, sync: false } : effect,
          ),
    },
  },
  {
    name: 'writes entries without waiting for the disk',
    seed: 18,
    rules: {
      persistFirst: (before, after, effects) =>
        standardRules
          .persistFirst(before, after, effects)
          .map((effect) => (effect.kind === 'append' ? { ...effect, sync: false } : effect)),
    },
  },
  {
    name: 'writes new entries at the end of its log, but not those that replaced others',
    seed: 184,
    rules: {
      persistFirst: (before, after, effects) =>
        standardRules.persistFirst(before, after, effects).filter((effect) => {
          if (effect.kind !== 'append') return true;
          const record = effect.record as RaftDiskRecord<unknown, unknown>;
          return record.kind !== 'entry' || record.index > lastIndex(before.log);
        }),
    },
  },
  {
    name: 'treats a torn record as an entry',
    seed: 504,
    wrap: mapServerInputs((input) =>
      input.kind === 'start' ? { ...input, disk: withTornRecordsAsEntries(input.disk) } : input,
    ),
  },
];

/** Replaces each torn record with a no-op entry. */
function withTornRecordsAsEntries(disk: Disk): Disk {
  const records = (disk['log'] ?? []) as RaftDiskRecord<unknown, unknown>[];
  let last = 0;
  let term = 0;
  const log = records.map((record): RaftDiskRecord<unknown, unknown> => {
    if (isTorn(record)) return { kind: 'entry', index: last + 1, entry: { term, kind: 'no-op' } };
    last = record.kind === 'entry' ? record.index : record.snapshot.last.index;
    term = record.kind === 'entry' ? record.entry.term : record.snapshot.last.term;
    return record;
  });
  return 'log' in disk ? { ...disk, log } : disk;
}
