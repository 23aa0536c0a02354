/**
 * Mia and Tom both have a ticket for seat 1, because a server lost power and
 * forgot a vote that it had sent. Each time that server has handled a message
 * in memory, it calls `finishStep` to save its state and reply. Fix that
 * function. It has more than one bug, and this is the first:
 *
 * ```text
 * disk.writeTermAndVote(1, 'n1')   only in the page cache so far
 * sendReplies()                    n1 counts the vote
 * POWER FAILURE                    the server can now vote for n3 too
 * ```
 *
 * - A reply can be relied on. Call `sendReplies` once. From then on, a power
 *   failure must leave the server with the term, vote and log of `after`.
 * - An entry that stays in the log is never at risk. The server might have
 *   acknowledged it long ago, and the power can fail after any call.
 * - Heartbeats stay fast. If nothing has changed, don't call `fsync`.
 */
// Lesson: docs/03-raft/06-crashes-and-persistence/index.mdx

/** Two entries with the same index and term are the same entry. */
export interface Entry {
  term: number;
  command: string;
}

export interface PersistentState {
  currentTerm: number;
  votedFor: string | null;
  /** Indexes start at 1: the entry at index n is `log[n - 1]`. */
  log: Entry[];
}

/** Writes reach the device one by one, in order, at any time until `fsync`. */
export interface Disk {
  writeTermAndVote(currentTerm: number, votedFor: string | null): void;
  /** Deletes the entry at this index, and all later ones. */
  truncateFrom(index: number): void;
  append(entries: Entry[]): void;
  /** Returns when all earlier writes are durable. */
  fsync(): void;
}

/**
 * `before` is what the disk holds, and `after` is the state in memory. They
 * share no objects, and you only read them.
 */
export function finishStep(
  before: PersistentState,
  after: PersistentState,
  disk: Disk,
  sendReplies: () => void,
): void {
  const hasNewTerm = after.currentTerm !== before.currentTerm;
  if (hasNewTerm) disk.writeTermAndVote(after.currentTerm, after.votedFor);

  const hasNewLog = after.log.length !== before.log.length;
  if (hasNewLog) {
    disk.truncateFrom(1);
    disk.append(after.log);
  }

  sendReplies();
  if (hasNewTerm || hasNewLog) disk.fsync();
}
