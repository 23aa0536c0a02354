/**
 * Aeron Cluster's leader election (`io.aeron.cluster.Election`): canvass, nominate, ballot, and then lead or
 * follow.
 */
import { compareLog, nextBallotState, nextCanvassState } from '#solution/aeron-cluster/election';
import type { ClusterMessageOf } from '../messages.ts';
import { canvass } from './canvassing.ts';
import { followLeader } from './joining.ts';
import { becomeLeader, sendNewLeadershipTerm } from './leading.ts';
import { logEndOf, type AeronElectionState } from './state.ts';
import {
  startTimer,
  enterElectionState,
  updatePeer,
  otherMemberIds,
  recordCandidateTerm,
  updateState,
  sendToMember,
  broadcast,
  type MemberStepContext,
} from './step-context.ts';

/** Handles the timeout of the current election state. */
export function onElectionTimer(context: MemberStepContext): void {
  const { state } = context;
  switch (state.electionState) {
    case 'CANVASS':
      updateState(context, { canvass: { ...state.canvass, hasTimedOut: true } });
      nominateIfElectable(context);
      return;
    case 'NOMINATE':
      becomeCandidate(context);
      return;
    case 'CANDIDATE_BALLOT':
      countVotes(context, true);
      return;
    case 'CLOSED':
      return;
    default:
      canvass(context, `${state.electionState} took too long`);
  }
}

export function onCanvassPosition(
  context: MemberStepContext,
  from: number,
  message: ClusterMessageOf<'CanvassPosition'>,
): void {
  const { logLeadershipTermId, logPosition } = message;
  if (context.state.role === 'leader') {
    updatePeer(context, from, { logLeadershipTermId, logPosition, hasJoined: false });
    sendNewLeadershipTerm(context, from, logLeadershipTermId);
    return;
  }
  updatePeer(context, from, { logLeadershipTermId, logPosition });
  nominateIfElectable(context);
}

function nominateIfElectable(context: MemberStepContext): void {
  const { state, options } = context;
  if (state.electionState !== 'CANVASS') return;
  const ownLog = logEndOf(state);
  const otherLogs = otherMemberIds(context).map((id) =>
    state.peers[id]!.lastSeenAt === null ? null : state.peers[id]!,
  );
  if (nextCanvassState(ownLog, otherLogs, state.canvass.hasTimedOut) === 'CANVASS') return;
  updateState(context, { canvass: { ...state.canvass, isExtended: false } });
  const isUnanimous = nextCanvassState(ownLog, otherLogs, false) === 'NOMINATE';
  enterElectionState(context, 'NOMINATE', `${isUnanimous ? 'all' : 'a majority'} would vote for it`);
  startTimer(context, 'election', [0, options.timings.electionTimeout >> 1]);
}

function becomeCandidate(context: MemberStepContext): void {
  const { state, options } = context;
  const candidateTermId = Math.max(state.candidateTermId, state.leadershipTermId) + 1;
  recordCandidateTerm(context, candidateTermId);
  updateState(context, { role: 'candidate', peers: state.peers.map((peer) => ({ ...peer, vote: null })) });
  enterElectionState(context, 'CANDIDATE_BALLOT', `term ${candidateTermId}`);
  broadcast(context, { kind: 'RequestVote', ...logEndOf(state), candidateTermId });
  startTimer(context, 'election', options.timings.electionTimeout);
}

export function onRequestVote(
  context: MemberStepContext,
  from: number,
  message: ClusterMessageOf<'RequestVote'>,
): void {
  const { state, options } = context;
  const { candidateTermId } = message;
  if (state.electionState === 'CLOSED') {
    // The member doesn't vote yet, because its leader may still be alive. The request only shows that an
    // election is in progress, so it canvasses first.
    if (candidateTermId > state.leadershipTermId)
      canvass(context, `a vote was requested in term ${candidateTermId}`);
    return;
  }
  if (candidateTermId <= state.candidateTermId) {
    vote(context, from, candidateTermId, false);
    return;
  }
  if (compareLog(logEndOf(state), message) > 0) {
    recordCandidateTerm(context, candidateTermId);
    vote(context, from, candidateTermId, false);
    if (state.role === 'candidate') canvass(context, `term ${candidateTermId} was proposed`);
    return;
  }
  if (!isElecting(state.electionState)) return;
  recordCandidateTerm(context, candidateTermId);
  vote(context, from, candidateTermId, true);
  updateState(context, { role: 'follower' });
  enterElectionState(context, 'FOLLOWER_BALLOT', `for member ${from} in term ${candidateTermId}`);
  startTimer(context, 'election', options.timings.electionTimeout);
}

const isElecting = (state: AeronElectionState): boolean =>
  ['CANVASS', 'NOMINATE', 'CANDIDATE_BALLOT', 'FOLLOWER_BALLOT'].includes(state);

const vote = (
  context: MemberStepContext,
  candidate: number,
  candidateTermId: number,
  isGranted: boolean,
): void =>
  sendToMember(context, candidate, {
    kind: 'Vote',
    candidateTermId,
    ...logEndOf(context.state),
    vote: isGranted,
  });

export function onVote(context: MemberStepContext, from: number, message: ClusterMessageOf<'Vote'>): void {
  const { state } = context;
  if (state.role === 'leader' && message.candidateTermId > state.leadershipTermId) {
    canvass(context, `member ${from} has taken part in term ${message.candidateTermId}`);
    return;
  }
  if (state.electionState !== 'CANDIDATE_BALLOT' || message.candidateTermId !== state.candidateTermId) return;
  const { logLeadershipTermId, logPosition, vote } = message;
  updatePeer(context, from, { logLeadershipTermId, logPosition, vote: vote ? 'yes' : 'no' });
  countVotes(context, false);
}

function countVotes(context: MemberStepContext, hasTimedOut: boolean): void {
  const votes = otherMemberIds(context).map((id) => context.state.peers[id]!.vote);
  const next = nextBallotState(votes, hasTimedOut);
  if (next === 'LEADER_LOG_REPLICATION') becomeLeader(context);
  if (next === 'CANVASS') canvass(context, 'it didn’t win a majority, or a member voted against it');
}

/**
 * Handles a leader's announcement of its term. A member in an election follows the leader, unless it has
 * voted in a later term. A member that isn't in an election starts one first.
 */
export function onNewLeadershipTerm(
  context: MemberStepContext,
  from: number,
  message: ClusterMessageOf<'NewLeadershipTerm'>,
): void {
  const { state, clock } = context;
  const { leadershipTermId } = message;
  if (leadershipTermId >= state.leadershipTermId) updateState(context, { leaderLastSeenAt: clock });
  if (state.electionState === 'CLOSED' || state.role === 'leader') {
    if (leadershipTermId > state.leadershipTermId)
      canvass(context, `member ${from} is the leader of term ${leadershipTermId}`);
    return;
  }
  // A member that has voted must not take part in an earlier term. Without this check, it could vote and then
  // acknowledge entries of an earlier term. They could be committed, and the leader of the later term would
  // still truncate them.
  if (leadershipTermId < state.candidateTermId) {
    vote(context, from, state.candidateTermId, false);
    return;
  }
  followLeader(context, from, message);
}
