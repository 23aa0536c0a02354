import type { MessageFlight } from '../cluster-state.ts';
import { formatMessageName, summarizeMessage } from '../message-summary.ts';
import type { RaftServerState } from '../raft-state.ts';
import type { FlightFrame } from './message-positions.ts';
import type { NodeFrame } from './frame.ts';

/** A node's role and status: `leader`, `follower, paused`, `down`. */
export function formatRole({ status, role, server }: NodeFrame): string {
  if (status === 'down') return server ? 'down' : 'not started';
  if (status === 'paused') return role ? `${role}, paused` : 'paused';
  return role ?? '';
}

/** Describes a message in flight: `RequestVote of term 3 from n1 to n2: the sender’s log is empty`. */
export function formatFlight(
  { message, role, from, to, copy }: MessageFlight,
  fate: FlightFrame['fate'],
): string {
  const summary = summarizeMessage(message, role);
  const what = `${formatMessageName(summary)}${copy ? ', a duplicate,' : ''} from ${from} to ${to}`;
  const how = { flies: '', waits: `, queued until ${to} resumes`, lost: ', lost' }[fate];
  const says = summary.says === '' || role !== 'message' ? '' : `: ${summary.says}`;
  return `${what}${how}${says}`;
}

/** Summarizes a log by term: `1–3 of term 1, 4 of term 2`. */
export function formatLogTerms({ log: { after, entries } }: RaftServerState): string {
  const runs: { readonly from: number; to: number; readonly term: number }[] = [];
  entries.forEach(({ term }, at) => {
    const index = after.index + at + 1;
    const run = runs.at(-1);
    if (run?.term === term) run.to = index;
    else runs.push({ from: index, to: index, term });
  });
  const words = runs.map(({ from, to, term }) => `${from === to ? from : `${from}–${to}`} of term ${term}`);
  if (after.index > 0) words.unshift(`up to ${after.index} in a snapshot`);
  return words.length === 0 ? 'empty' : words.join(', ');
}
