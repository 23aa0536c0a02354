import { pilotBoat, mapSnapshot } from '../../../../src/systems/raft/hunts/pilot-boat.ts';
import { mapServerInputs } from '../../../../src/systems/raft/hunts/inject-bug.ts';
import { discardUpTo, lastIndex } from '../../../../src/systems/raft/log.ts';
import { standardRules } from '../../../../src/systems/raft/rules.ts';
import type { PlantedBug } from './types.ts';

export const snapshotBugs: readonly PlantedBug[] = [
  {
    name: 'deletes its whole log for every snapshot, including the entries after it',
    scenario: 'kept-tail',
    rules: {
      installSnapshot: (log, commitIndex, last) =>
        standardRules.installSnapshot(log, commitIndex, last) && { base: last, entries: [] },
    },
  },
  {
    name: 'returns to any snapshot that arrives',
    seed: 41,
    rules: { installSnapshot: (_log, _commitIndex, last) => ({ base: last, entries: [] }) },
  },
  {
    name: 'keeps the entries after a snapshot, whatever their terms',
    seed: 1595,
    rules: {
      installSnapshot: (log, commitIndex, last) => {
        if (last.index <= commitIndex) return null;
        return last.index <= lastIndex(log) ? discardUpTo(log, last) : { base: last, entries: [] };
      },
    },
  },
  { ...pilotBoat.bug, seed: 8 },
  {
    name: 'omits the state machine from a snapshot',
    seed: 4,
    wrap: mapSnapshot((snapshot) => ({ ...snapshot, machine: {} })),
  },
  {
    name: 'believes that a snapshot contains one entry more than it does',
    seed: 2,
    wrap: mapSnapshot((snapshot) => ({
      ...snapshot,
      last: { ...snapshot.last, index: snapshot.last.index + 1 },
    })),
  },
  {
    name: 'gives every snapshot the term in which it arrives',
    seed: 2,
    wrap: mapServerInputs((input) => {
      if (input.kind !== 'message' || input.message.kind !== 'InstallSnapshot') return input;
      const { snapshot, term } = input.message;
      const last = { ...snapshot.last, term };
      return { ...input, message: { ...input.message, snapshot: { ...snapshot, last } } };
    }),
  },
  {
    name: 'forgets the sessions in its snapshot when it restarts',
    seed: 13,
    wrap: mapServerInputs((input) => {
      const [first, ...rest] = ((input.kind === 'start' && input.disk['log']) || []) as {
        readonly kind: string;
        readonly snapshot: object;
      }[];
      if (input.kind !== 'start' || first?.kind !== 'snapshot') return input;
      const log = [{ ...first, snapshot: { ...first.snapshot, sessions: [] } }, ...rest];
      return { ...input, disk: { ...input.disk, log } };
    }),
  },
];
