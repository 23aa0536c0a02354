import { notifyRoleChange } from './applying.ts';
import { logEndOf, unknownPeer } from './state.ts';
import {
  startTimer,
  cancelTimers,
  enterElectionState,
  updateState,
  broadcast,
  type MemberStepContext,
} from './step-context.ts';

/** Stops leading or following, and exchanges log positions with the other members. */
export function canvass(context: MemberStepContext, reason: string): void {
  const { state, clock, options } = context;
  const { startupCanvassTimeout, leaderHeartbeatTimeout } = options.timings;
  cancelTimers(context, 'heartbeat', 'sessions', 'timers');
  updateState(context, {
    role: 'follower',
    leaderMemberId: null,
    peers: state.members.map(() => unknownPeer),
    canvass: { ...state.canvass, hasTimedOut: false },
    notifiedCommitPosition: 0,
  });
  enterElectionState(context, 'CANVASS', reason);
  notifyRoleChange(context);
  const deadline = state.canvass.isExtended
    ? clock + startupCanvassTimeout
    : Math.max(clock, state.leaderLastSeenAt + leaderHeartbeatTimeout);
  startTimer(context, 'election', deadline - clock);
  publishCanvassPosition(context);
}

/** Broadcasts where this member's log ends, and sets a timer to repeat the broadcast. */
export function publishCanvassPosition(context: MemberStepContext): void {
  const { state, options } = context;
  broadcast(context, {
    kind: 'CanvassPosition',
    ...logEndOf(state),
    leadershipTermId: state.leadershipTermId,
  });
  startTimer(context, 'status', options.timings.electionStatusInterval);
}

export function onStatusTimer(context: MemberStepContext): void {
  const { electionState } = context.state;
  if (electionState === 'CANVASS' || electionState === 'NOMINATE') publishCanvassPosition(context);
}
