import { entriesBetween, isEntryBoundary } from '../log.ts';
import type { ClusterMessageOf } from '../messages.ts';
import { applyUpTo } from './applying.ts';
import { canvass } from './canvassing.ts';
import { appendPosition, logEndOf } from './state.ts';
import {
  startTimer,
  cancelTimers,
  enterElectionState,
  appendEntries,
  appendToRecordingLog,
  recordTruncation,
  addNote,
  updateState,
  sendToMember,
  type MemberStepContext,
} from './step-context.ts';

/** Makes the member's log the same as the leader's, term by term, and then joins the leader's term. */
export function followLeader(
  context: MemberStepContext,
  from: number,
  message: ClusterMessageOf<'NewLeadershipTerm'>,
): void {
  const { state } = context;
  const isInBallot = state.electionState === 'FOLLOWER_BALLOT' || state.electionState === 'CANDIDATE_BALLOT';
  const isExpected =
    state.electionState === 'CANVASS' ||
    state.electionState === 'NOMINATE' ||
    (isInBallot && message.leadershipTermId === state.candidateTermId);
  if (!isExpected) return;
  if (message.logLeadershipTermId !== logEndOf(state).logLeadershipTermId) {
    // The leader doesn't know yet in which term this log ends. Canvassing sends it that information.
    canvass(context, `learns of term ${message.leadershipTermId}`);
    return;
  }
  updateState(context, {
    role: 'follower',
    leaderMemberId: from,
    leadershipTermId: message.leadershipTermId,
    notifiedCommitPosition: message.commitPosition,
    canvass: { ...state.canvass, isExtended: false },
  });
  cancelTimers(context, 'status');
  const hasThisTerm = message.logLeadershipTermId === message.leadershipTermId;
  if (!hasThisTerm && !syncToNextTerm(context, message)) return;
  if (!hasThisTerm && message.nextLeadershipTermId < message.leadershipTermId) {
    canvass(context, `term ${message.nextLeadershipTermId} is recorded`);
    return;
  }
  join(context, message);
}

/** @returns true once this log ends where the leader's next term begins, and the term is recorded */
function syncToNextTerm(context: MemberStepContext, message: ClusterMessageOf<'NewLeadershipTerm'>): boolean {
  const { nextTermBaseLogPosition: base, nextLeadershipTermId: leadershipTermId } = message;
  const end = appendPosition(context.state);
  if (end > base) truncateUncommitted(context, base);
  if (end < base) {
    enterElectionState(context, 'FOLLOWER_LOG_REPLICATION', `from position ${end} to ${base}`);
    startTimer(context, 'election', context.options.timings.leaderHeartbeatTimeout);
    updateState(context, { catchupJoinPosition: base });
    requestLog(context);
    return false;
  }
  appendToRecordingLog(context, {
    type: 'TERM',
    leadershipTermId,
    termBaseLogPosition: base,
    timestamp: context.state.log.at(-1)?.timestamp ?? 0,
    isValid: true,
  });
  return true;
}

/** Truncates entries that were never committed, because their leader failed before a majority had them. */
function truncateUncommitted(context: MemberStepContext, position: number): void {
  const { state } = context;
  if (position < state.commitPosition || !isEntryBoundary(state.log, position))
    throw new Error(
      `Member ${state.memberId} can’t truncate its log at position ${position}, because position ${state.commitPosition} is committed.`,
    );
  addNote(context, `truncates its log at position ${position}: the entries after it were never committed`);
  recordTruncation(context, position);
}

function requestLog(context: MemberStepContext): void {
  const { leadershipTermId, leaderMemberId, catchupJoinPosition } = context.state;
  sendToMember(context, leaderMemberId!, {
    kind: 'ReplicateLog',
    leadershipTermId,
    from: appendPosition(context.state),
    stopPosition: catchupJoinPosition,
  });
  startTimer(context, 'replication', context.options.timings.leaderHeartbeatInterval);
}

export function onReplicationTimer(context: MemberStepContext): void {
  const { electionState } = context.state;
  if (electionState === 'FOLLOWER_LOG_REPLICATION') requestLog(context);
  if (electionState === 'FOLLOWER_CATCHUP') requestCatchup(context);
}

/**
 * Runs when the member has the log up to the start of the term. Applies the committed entries, and then
 * catches up with the leader.
 */
function join(
  context: MemberStepContext,
  { commitPosition, logPosition }: ClusterMessageOf<'NewLeadershipTerm'>,
): void {
  enterElectionState(context, 'FOLLOWER_REPLAY');
  sendAppendPosition(context);
  applyUpTo(context, commitPosition);
  updateState(context, { catchupJoinPosition: logPosition });
  if (appendPosition(context.state) >= logPosition) {
    finishJoining(context);
    return;
  }
  enterElectionState(context, 'FOLLOWER_CATCHUP_INIT');
  enterElectionState(
    context,
    'FOLLOWER_CATCHUP',
    `from position ${appendPosition(context.state)} to ${logPosition}`,
  );
  startTimer(context, 'election', context.options.timings.leaderHeartbeatTimeout);
  requestCatchup(context);
}

function requestCatchup(context: MemberStepContext): void {
  const { leadershipTermId, leaderMemberId } = context.state;
  const logPosition = appendPosition(context.state);
  sendToMember(context, leaderMemberId!, { kind: 'CatchupPosition', leadershipTermId, logPosition });
  startTimer(context, 'replication', context.options.timings.leaderHeartbeatInterval);
}

function finishJoining(context: MemberStepContext): void {
  const { leadershipTermId, leaderMemberId } = context.state;
  enterElectionState(context, 'FOLLOWER_LOG_INIT');
  enterElectionState(context, 'FOLLOWER_READY');
  cancelTimers(context, 'election', 'replication');
  updateState(context, { leaderLastSeenAt: context.clock, isStartup: false });
  enterElectionState(context, 'CLOSED', `follows member ${leaderMemberId} in term ${leadershipTermId}`);
  startTimer(context, 'leader', context.options.timings.leaderHeartbeatTimeout);
  startTimer(context, 'heartbeat', context.options.timings.leaderHeartbeatInterval);
}

export const sendAppendPosition = (context: MemberStepContext): void => {
  const { leaderMemberId, leadershipTermId } = context.state;
  if (leaderMemberId === null) return;
  const logPosition = appendPosition(context.state);
  sendToMember(context, leaderMemberId, { kind: 'AppendPosition', leadershipTermId, logPosition });
};

/**
 * Handles a batch of the leader's log. Entries after a gap are ignored: the leader resends from the
 * follower's append position.
 */
export function onLog(context: MemberStepContext, from: number, message: ClusterMessageOf<'Log'>): void {
  const { state } = context;
  if (message.leadershipTermId !== state.leadershipTermId || from !== state.leaderMemberId) return;
  const end = appendPosition(state);
  if (message.from > end) return;
  const { electionState } = state;
  const isReplicating = electionState === 'FOLLOWER_LOG_REPLICATION';
  if (!isReplicating && electionState !== 'FOLLOWER_CATCHUP' && electionState !== 'CLOSED') return;
  appendEntries(
    context,
    entriesBetween(message.entries, end, isReplicating ? state.catchupJoinPosition : Infinity),
  );
  if (isReplicating) {
    if (appendPosition(context.state) < state.catchupJoinPosition) requestLog(context);
    else canvass(context, `has the log up to position ${state.catchupJoinPosition}`);
    return;
  }
  sendAppendPosition(context);
  applyUpTo(context, context.state.notifiedCommitPosition);
  if (electionState !== 'FOLLOWER_CATCHUP') return;
  if (appendPosition(context.state) >= state.catchupJoinPosition) finishJoining(context);
  else requestCatchup(context);
}

export function onCommitPosition(
  context: MemberStepContext,
  from: number,
  message: ClusterMessageOf<'CommitPosition'>,
): void {
  const { state, clock } = context;
  const { leadershipTermId, logPosition } = message;
  if (
    leadershipTermId > state.leadershipTermId &&
    (state.electionState === 'CLOSED' || state.role === 'leader')
  ) {
    canvass(context, `member ${from} is the leader of term ${leadershipTermId}`);
    return;
  }
  if (leadershipTermId !== state.leadershipTermId || from !== state.leaderMemberId) return;
  updateState(context, {
    leaderLastSeenAt: clock,
    notifiedCommitPosition: Math.max(state.notifiedCommitPosition, logPosition),
  });
  if (state.electionState !== 'CLOSED') return;
  startTimer(context, 'leader', context.options.timings.leaderHeartbeatTimeout);
  applyUpTo(context, context.state.notifiedCommitPosition);
}
