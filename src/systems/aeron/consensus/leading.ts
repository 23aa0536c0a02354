import type { ClusterMessageOf } from '../messages.ts';
import { firstTermAfter, lastTerm } from '../recording-log.ts';
import { applyUpTo, notifyRoleChange } from './applying.ts';
import { canvass } from './canvassing.ts';
import { publish, sendLog } from './log-publisher.ts';
import { hasActiveQuorum, countMembersAt, quorumPosition } from './positions.ts';
import { startServingClients } from './sessions.ts';
import { appendPosition, isLeading, noPendingAppends, quorum } from './state.ts';
import {
  startTimer,
  clusterTime,
  cancelTimers,
  enterElectionState,
  updatePeer,
  otherMemberIds,
  appendToRecordingLog,
  updateState,
  sendToMember,
  broadcast,
  type MemberStepContext,
} from './step-context.ts';

/** Starts the term of an elected leader. Its existing log must reach a majority before it accepts anything new. */
export function becomeLeader(context: MemberStepContext): void {
  const { candidateTermId, memberId, peers } = context.state;
  cancelTimers(context, 'election', 'status');
  updateState(context, {
    role: 'leader',
    leadershipTermId: candidateTermId,
    leaderMemberId: memberId,
    peers: peers.map((peer) => ({ ...peer, hasJoined: false })),
    inFlight: noPendingAppends,
  });
  const termBaseLogPosition = appendPosition(context.state);
  // The leader records the term before it counts positions. In a ballot, a member that has recorded this term beats every
  // member that knows only earlier terms. Otherwise, entries of an earlier term could be applied as soon as a majority has
  // them, and then be truncated by a member that was elected in between and whose log ends before them: Figure 8 of the
  // Raft paper.
  appendToRecordingLog(context, {
    type: 'TERM',
    leadershipTermId: candidateTermId,
    termBaseLogPosition,
    timestamp: clusterTime(context),
    isValid: true,
  });
  enterElectionState(
    context,
    'LEADER_LOG_REPLICATION',
    `term ${candidateTermId} begins at position ${termBaseLogPosition}`,
  );
  startTimer(context, 'sessions', context.options.timings.sessionTimeout >> 1);
  startTimer(context, 'election', context.options.timings.leaderHeartbeatTimeout);
  onHeartbeatTimer(context);
  readyIfReplicated(context);
}

/** Ends the election when a majority has joined the term and has the log up to its beginning. */
function readyIfReplicated(context: MemberStepContext): void {
  const { state } = context;
  if (state.electionState !== 'LEADER_LOG_REPLICATION') return;
  const position = appendPosition(state);
  if (countMembersAt(state, position) < quorum(state)) return;
  enterElectionState(context, 'LEADER_REPLAY');
  applyUpTo(context, position);
  enterElectionState(context, 'LEADER_INIT');
  enterElectionState(context, 'LEADER_READY');
  cancelTimers(context, 'election');
  enterElectionState(context, 'CLOSED', `becomes leader of term ${state.leadershipTermId}`);
  notifyRoleChange(context);
  publish(context, {
    kind: 'NewLeadershipTermEvent',
    termBaseLogPosition: position,
    leaderMemberId: state.memberId,
  });
  startServingClients(context);
}

/**
 * Sends the commit position to the followers as a heartbeat, and resends unacknowledged entries. Steps down
 * if no majority is active.
 */
export function onHeartbeatTimer(context: MemberStepContext): void {
  const { state, options } = context;
  if (isLeading(state) && !hasActiveQuorum(context)) {
    canvass(context, 'no majority of followers is active');
    return;
  }
  for (const id of otherMemberIds(context)) {
    const { hasJoined, logPosition, logLeadershipTermId } = state.peers[id]!;
    if (!hasJoined) sendNewLeadershipTerm(context, id, logLeadershipTermId);
    else if (logPosition < appendPosition(state)) sendLog(context, id, logPosition);
  }
  broadcastCommitPosition(context);
  startTimer(context, 'heartbeat', options.timings.leaderHeartbeatInterval);
}

/** Announces the term to a member, with the position that the member's log must not go past. */
export function sendNewLeadershipTerm(
  context: MemberStepContext,
  to: number,
  logLeadershipTermId: number,
): void {
  const { leadershipTermId, recordingLog, commitPosition } = context.state;
  const currentTerm = lastTerm(recordingLog)!;
  const nextTerm = firstTermAfter(recordingLog, logLeadershipTermId) ?? currentTerm;
  sendToMember(context, to, {
    kind: 'NewLeadershipTerm',
    logLeadershipTermId,
    nextLeadershipTermId: nextTerm.leadershipTermId,
    nextTermBaseLogPosition: nextTerm.termBaseLogPosition,
    leadershipTermId,
    termBaseLogPosition: currentTerm.termBaseLogPosition,
    logPosition: appendPosition(context.state),
    commitPosition,
  });
}

/** Handles a follower's report of where its log ends. */
export function onAppendPosition(
  context: MemberStepContext,
  from: number,
  message: ClusterMessageOf<'AppendPosition'>,
): void {
  const { state } = context;
  if (state.role !== 'leader' || message.leadershipTermId !== state.leadershipTermId) return;
  const peer = state.peers[from]!;
  const logPosition = peer.hasJoined ? Math.max(peer.logPosition, message.logPosition) : message.logPosition;
  updatePeer(context, from, { hasJoined: true, logPosition, logLeadershipTermId: state.leadershipTermId });
  readyIfReplicated(context);
}

export function onCatchupPosition(
  context: MemberStepContext,
  from: number,
  message: ClusterMessageOf<'CatchupPosition'>,
): void {
  const { state } = context;
  if (state.role !== 'leader' || message.leadershipTermId !== state.leadershipTermId) return;
  sendLog(context, from, message.logPosition);
}

export function onReplicateLog(
  context: MemberStepContext,
  from: number,
  message: ClusterMessageOf<'ReplicateLog'>,
): void {
  const { state } = context;
  if (state.role !== 'leader' || message.leadershipTermId !== state.leadershipTermId) return;
  updatePeer(context, from, {});
  sendLog(context, from, message.from, message.stopPosition);
}

/** Runs at the end of each step. Entries that a majority has are committed, and the service applies them. */
export function commit(context: MemberStepContext): void {
  if (!isLeading(context.state)) return;
  const position = quorumPosition(context);
  if (position <= context.state.commitPosition) return;
  applyUpTo(context, position);
  broadcastCommitPosition(context);
}

const broadcastCommitPosition = (context: MemberStepContext): void => {
  const { leadershipTermId, commitPosition } = context.state;
  broadcast(context, { kind: 'CommitPosition', leadershipTermId, logPosition: commitPosition });
};
