/**
 * A fire has taken some of the bank's servers, and you're the operator. Plan a
 * recovery that loses as few acknowledged payments as it can.
 *
 * ```text
 * members n1 to n5; the terms in n1's log are 1 1 1 1 1 1, in n2's 1 1 2 2
 *   → rebuild from n2 with its 4 entries, erase the other four servers,
 *     and report that acknowledged payments can be missing
 * ```
 *
 * - Rebuild only if you have to. While the survivors can elect a leader,
 *   replace the lost servers. If no disk is left, restore a backup.
 * - Start from the survivor with the most up-to-date log. Keep each of its
 *   entries that a client might have seen acknowledged.
 * - No other old member can come back with its data. That includes the ones
 *   that you believe were destroyed.
 * - Warn if, and only if, acknowledged payments can be missing. Go by the number
 *   of lost disks: a payment is acknowledged once a majority has stored it.
 */
// Lesson: docs/07-operations/07-quorum-loss/index.mdx
import { unfinished } from '#course/unfinished';

export interface Entry {
  term: number;
  command: string;
}

export interface Disk {
  server: string;
  currentTerm: number;
  commitIndex: number; // how many entries this server knew to be committed
  log: Entry[]; // can be empty
}

export type Plan =
  | { action: 'replace-lost-servers' }
  | { action: 'restore-backup' }
  | {
      action: 'rebuild';
      server: string; // becomes the only member, under a new cluster ID
      log: Entry[]; // what the new cluster starts with
      erase: string[]; // the servers that must be wiped before they run again
      mayHaveLostData: boolean;
    };

/** @param survivors the disks that are left, each from a different member */
export function planRecovery(members: string[], survivors: Disk[]): Plan {
  unfinished('decide what to do with the disks that are left');
}
