import { appendPosition, quorum, type AeronMemberState } from './state.ts';
import type { MemberStepContext } from './step-context.ts';

/**
 * Whether the leader has received a message from the member within the heartbeat timeout. Only active members
 * count toward a majority.
 */
function isActive({ state, clock, options }: MemberStepContext, id: number): boolean {
  const { lastSeenAt } = state.peers[id]!;
  if (id === state.memberId) return true;
  return lastSeenAt !== null && lastSeenAt + options.timings.leaderHeartbeatTimeout > clock;
}

export const hasActiveQuorum = (context: MemberStepContext): boolean =>
  context.state.members.filter((_, id) => isActive(context, id)).length >= quorum(context.state);

/**
 * The position that a majority has reached. Only members that are active and in this term count. Entries after the
 * position are not committed. It is never past the end of the leader's own log, which may be slower than the others.
 */
export function quorumPosition(context: MemberStepContext): number {
  const { state } = context;
  const positions = state.members.map((_, id) => positionInTerm(context, id)).sort((a, b) => b - a);
  return Math.min(positions[quorum(state) - 1]!, appendPosition(state));
}

const positionInTerm = (context: MemberStepContext, id: number): number => {
  const { state } = context;
  if (id === state.memberId) return appendPosition(state);
  const { hasJoined, logPosition } = state.peers[id]!;
  return hasJoined && isActive(context, id) ? logPosition : 0;
};

/** The number of members, including the leader, that have recorded this term and the log up to a position. */
export const countMembersAt = ({ memberId, members, peers }: AeronMemberState, position: number): number =>
  members.filter((_, id) => id === memberId || (peers[id]!.hasJoined && peers[id]!.logPosition >= position))
    .length;
