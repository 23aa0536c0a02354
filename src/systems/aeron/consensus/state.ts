import type { LogEnd, Vote } from '#solution/aeron-cluster/election';
import { majorityOf } from '../../ordering/quorum/majority.ts';
import type { NodeId, Time } from '../../../sim/index.ts';
import { appendPositionOf, type ClusterAction, type AeronLog, type Payload } from '../log.ts';
import { lastTerm, type RecordingLog } from '../recording-log.ts';

/** Aeron's `ElectionState`, in its order. States in which Aeron only waits for a subscription or a counter take no time here. */
export type AeronElectionState =
  | 'INIT'
  | 'CANVASS'
  | 'NOMINATE'
  | 'CANDIDATE_BALLOT'
  | 'FOLLOWER_BALLOT'
  | 'LEADER_LOG_REPLICATION'
  | 'LEADER_REPLAY'
  | 'LEADER_INIT'
  | 'LEADER_READY'
  | 'FOLLOWER_LOG_REPLICATION'
  | 'FOLLOWER_REPLAY'
  | 'FOLLOWER_CATCHUP_INIT'
  | 'FOLLOWER_CATCHUP_AWAIT'
  | 'FOLLOWER_CATCHUP'
  | 'FOLLOWER_LOG_INIT'
  | 'FOLLOWER_LOG_AWAIT'
  | 'FOLLOWER_READY'
  | 'CLOSED';

export interface AeronMemberState {
  readonly memberId: number;
  /** The names of all members, by member id. */
  readonly members: readonly NodeId[];
  readonly role: 'follower' | 'candidate' | 'leader';
  /** `CLOSED` outside of an election. */
  readonly electionState: AeronElectionState;

  /** On disk: the log, the recording log, and the highest term in which this member was a candidate or voted. */
  readonly log: AeronLog;
  readonly recordingLog: RecordingLog;
  readonly candidateTermId: number;

  /** The current or last term of this member; -1 before the first one. */
  readonly leadershipTermId: number;
  readonly leaderMemberId: number | null;
  /** The highest position that the leader has reported as committed. This member's log may end before it. */
  readonly notifiedCommitPosition: number;
  /** The entries up to this position are committed, and the service has applied them. */
  readonly commitPosition: number;
  /** What this member knows about the others, by member id. Its own element is unused. */
  readonly peers: readonly Peer[];
  /** When the last message from a leader arrived, by this member's clock. */
  readonly leaderLastSeenAt: Time;
  readonly canvass: Canvass;
  /** True from the start of a member to the end of its first election. */
  readonly isStartup: boolean;
  /** The position that this follower must reach first, such as the end of the leader's log when the follower joined. */
  readonly catchupJoinPosition: number;

  readonly sessions: readonly Session[];
  readonly nextSessionId: number;
  readonly timers: readonly ClusterTimer[];
  /** Ids of timers whose event has already arrived, but which the service is still expected to request. */
  readonly expiredTimers: readonly number[];
  /** Messages that the service has offered and that have not come back to it through the log yet. */
  readonly serviceMessages: readonly ServiceMessage[];
  readonly nextServiceMessageId: number;
  /** What the leader has appended to the log but not applied yet, so that it does not append it twice. */
  readonly inFlight: PendingAppends;
  /** The service's fields as plain data, for the trace and the invariants. */
  readonly service: unknown;
}

export interface Canvass {
  /** True from the start of a member to its first election, in which it waits longer for the others. */
  readonly isExtended: boolean;
  readonly hasTimedOut: boolean;
}

export interface Peer extends LogEnd {
  /** Whether the peer has recorded the current term, and has the log up to its beginning. */
  readonly hasJoined: boolean;
  readonly vote: Vote;
  /** When the peer's last message arrived, or null if it has sent none in this election. */
  readonly lastSeenAt: Time | null;
}

export interface Session {
  readonly id: number;
  readonly responseChannel: NodeId;
  readonly correlationId: number;
  readonly isClosing: boolean;
  /** When the client was last active, by the leader's clock. Each new leader resets it. */
  readonly lastActiveAt: Time;
}

export interface ClusterTimer {
  readonly correlationId: number;
  readonly deadline: Time;
}

export interface ServiceMessage {
  readonly id: number;
  readonly payload: Payload;
}

export interface PendingAppends {
  readonly timers: readonly number[];
  readonly connects: readonly string[];
  readonly closes: readonly number[];
  /** The last service message that the leader has appended to the log. */
  readonly serviceMessageId: number;
  readonly action: ClusterAction | null;
}

export const noPendingAppends: PendingAppends = {
  timers: [],
  connects: [],
  closes: [],
  serviceMessageId: 0,
  action: null,
};

/** The state of a peer from which no message has arrived. */
export const unknownPeer: Peer = {
  logLeadershipTermId: -1,
  logPosition: 0,
  hasJoined: false,
  vote: null,
  lastSeenAt: null,
};

export const appendPosition = ({ log }: AeronMemberState): number => appendPositionOf(log);

/** Members compare where their logs end before they vote. */
export const logEndOf = (state: AeronMemberState): LogEnd => ({
  logLeadershipTermId: lastTerm(state.recordingLog)?.leadershipTermId ?? -1,
  logPosition: appendPosition(state),
});

/** Whether the member leads and its election is over. Before that, a leader accepts nothing from clients and commits nothing. */
export const isLeading = ({ role, electionState }: AeronMemberState): boolean =>
  role === 'leader' && electionState === 'CLOSED';

export const quorum = ({ members }: AeronMemberState): number => majorityOf(members.length);

export const formatTimer = ({ correlationId, deadline }: ClusterTimer): string =>
  `timer ${correlationId} due at ${deadline}`;
