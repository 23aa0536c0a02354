import { dryDock } from '../../../../src/systems/raft/hunts/dry-dock.ts';
import { mapServerInputs } from '../../../../src/systems/raft/hunts/inject-bug.ts';
import { termAt } from '../../../../src/systems/raft/log.ts';
import { majorityOf } from '../../../../src/systems/ordering/quorum/majority.ts';
import { standardRules } from '../../../../src/systems/raft/rules.ts';
import type { PlantedBug } from './types.ts';

export const membershipBugs: readonly PlantedBug[] = [
  { ...dryDock.bug, seed: 21 },
  {
    name: 'changes the members before it has committed anything in its term (the bug of 2015)',
    scenario: 'one-change-at-a-time',
    rules: {
      validateChange: (log, commitIndex) =>
        standardRules.validateChange(log, commitIndex, termAt(log, commitIndex)!),
    },
  },
  {
    name: 'continues to count majorities of the original members',
    seed: 31,
    rules: ({ members = [] }) => ({
      hasWon: (votes, now) =>
        now.filter((each) => votes.includes(each)).length >= Math.min(now.length, majorityOf(members.length)),
      advanceCommit: (log, commitIndex, currentTerm, matchIndexes) => {
        const needed = Math.min(matchIndexes.length, majorityOf(members.length));
        const reached = matchIndexes.toSorted((a, b) => b - a)[needed - 1]!;
        return reached > commitIndex && termAt(log, reached) === currentTerm ? reached : commitIndex;
      },
    }),
  },
  {
    name: 'omits the members from a snapshot',
    seed: 25,
    wrap: mapServerInputs((input, { initialMembers: members }) => {
      if (input.kind !== 'message' || input.message.kind !== 'InstallSnapshot') return input;
      return { ...input, message: { ...input.message, snapshot: { ...input.message.snapshot, members } } };
    }),
  },
];
