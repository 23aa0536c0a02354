import type { CutLink, MessageFlight, PendingRequest } from '../cluster-state.ts';
import type { FlightFrame } from './message-positions.ts';
import type { NodeFrame } from './frame.ts';
import { raftDescription } from '../../systems/raft/description/index.ts';
import { labelOf } from '../describe-run.ts';

/** A node's role and status: `leader`, `follower, paused`, `down`. */
export function formatRole({ status, role, server }: NodeFrame): string {
  if (status === 'down') return server ? 'down' : 'not started';
  if (status === 'paused') return role ? `${role}, paused` : 'paused';
  return role ?? '';
}

/** Describes a message in flight: `“RequestVote, term 3” from n1 to n2`. */
export function formatFlight(
  { message, role, from, to, copy }: MessageFlight,
  status: FlightFrame['status'],
): string {
  const { text } = labelOf(raftDescription, { message, role });
  const subject = `“${text}”${copy ? ', a duplicate,' : ''} from ${from} to ${to}`;
  const suffix = { 'in-flight': '', queued: `, queued until ${to} resumes`, lost: ', lost' }[status];
  return `${subject}${suffix}`;
}

/** Lists cut links by sender: `n1 ↔ n2, n3; n4 → n2`. */
export function formatCuts(cuts: readonly CutLink[]): string {
  const receivers = new Map<string, string[]>();
  const listed = new Set<CutLink>();
  for (const cut of cuts) {
    const reverse = cuts.find(({ from, to }) => from === cut.to && to === cut.from);
    if (reverse && listed.has(reverse)) continue;
    listed.add(cut);
    const sender = `${cut.from} ${reverse ? '↔' : '→'}`;
    receivers.set(sender, [...(receivers.get(sender) ?? []), cut.to]);
  }
  return [...receivers].map(([sender, names]) => `${sender} ${names.join(', ')}`).join('; ');
}

const maxListedRequests = 3;

/** Lists the oldest requests: `c1 (set x 1), c2 (get x), c3 (get y) and 4 more`. */
export function formatPendingRequests(requests: readonly PendingRequest[]): string {
  const listed = requests
    .slice(0, maxListedRequests)
    .map(({ client, command }) => `${client} (${String(command)})`);
  const more = requests.length - listed.length;
  return `${listed.join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}
