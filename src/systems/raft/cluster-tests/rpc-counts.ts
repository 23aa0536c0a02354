import type { Trace } from '../../../sim/index.ts';

/** Counts of the requests that servers have sent to each other. Replies aren't counted. */
export interface RpcCounts {
  /** RequestVote and AppendEntries messages, including heartbeats. */
  readonly messages: number;
  readonly entries: number;
  /** InstallSnapshot messages. */
  readonly snapshots: number;
}

export function countRpcs({ events }: Trace): RpcCounts {
  let messages = 0;
  let entries = 0;
  let snapshots = 0;
  for (const event of events) {
    if (event.kind !== 'send' || event.role !== 'message') continue;
    const { kind, entries: sentEntries } = event.message as {
      readonly kind?: unknown;
      readonly entries?: unknown;
    };
    if (kind === 'InstallSnapshot') snapshots += 1;
    if (kind !== 'RequestVote' && kind !== 'AppendEntries') continue;
    messages += 1;
    if (Array.isArray(sentEntries)) entries += sentEntries.length;
  }
  return { messages, entries, snapshots };
}
