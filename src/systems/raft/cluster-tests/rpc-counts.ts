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
  const sent = events
    .filter((event) => event.kind === 'send')
    .filter(({ role }) => role === 'message')
    .map(({ message }) => message as Readonly<Record<string, unknown>>);
  const requests = sent.filter(({ kind }) => kind === 'RequestVote' || kind === 'AppendEntries');
  const batchSizes = requests.map(({ entries }) => (Array.isArray(entries) ? entries.length : 0));
  return {
    messages: requests.length,
    entries: batchSizes.reduce((sum, size) => sum + size, 0),
    largestBatch: batchSizes.reduce((largest, size) => Math.max(largest, size), 0),
    rejections: sent.filter(({ kind, success }) => kind === 'AppendEntriesReply' && success === false).length,
    snapshots: sent.filter(({ kind }) => kind === 'InstallSnapshot').length,
  };
}
