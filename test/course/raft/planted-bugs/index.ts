import { clientBugs } from './clients.ts';
import { persistenceBugs } from './disks.ts';
import { electionBugs } from './elections.ts';
import { followerBugs, leaderBugs } from './logs.ts';
import { membershipBugs } from './members.ts';
import type { PlantedBug } from './types.ts';
import { snapshotBugs } from './snapshots.ts';

/**
 * Raft servers with one deliberate bug each. They show that the invariants and fuzz cases can detect real bugs.
 */
export const plantedBugs: readonly PlantedBug[] = [
  ...electionBugs,
  ...followerBugs,
  ...leaderBugs,
  ...persistenceBugs,
  ...snapshotBugs,
  ...clientBugs,
  ...membershipBugs,
];
