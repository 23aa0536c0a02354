import type { Trace } from '../../../sim/index.ts';

/** Counts of what servers have sent to each other. */
export interface RpcCounts {
  /** RequestVote and AppendEntries messages, including heartbeats. */
  readonly messages: number;
  readonly entries: number;
  /** The most entries in one message. */
  readonly largestBatch: number;
  /** Replies that reject an AppendEntries. */
  readonly rejections: number;
  /** InstallSnapshot messages. */
  readonly snapshots: number;
}

export function countRpcs({ events }: Trace): RpcCounts {
  let messages = 0;
  let entries = 0;
  let largestBatch = 0;
  let rejections = 0;
  let snapshots = 0;
  for (const event of events) {
    if (event.kind !== 'send' || event.role !== 'message') continue;
    const {
      kind,
      entries: sentEntries,
      success,
    } = event.message as {
      readonly kind?: unknown;
      readonly entries?: unknown;
      readonly success?: unknown;
    };
    if (kind === 'AppendEntriesReply' && success === false) rejections += 1;
    if (kind === 'InstallSnapshot') snapshots += 1;
    if (kind !== 'RequestVote' && kind !== 'AppendEntries') continue;
    messages += 1;
    if (!Array.isArray(sentEntries)) continue;
    entries += sentEntries.length;
    largestBatch = Math.max(largestBatch, sentEntries.length);
  }
  return { messages, entries, largestBatch, rejections, snapshots };
}
