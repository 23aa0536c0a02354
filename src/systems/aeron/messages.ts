import type { AeronLog, Payload } from './log.ts';

/** Messages between members, with the names and fields of Aeron's consensus protocol. Only the sender's id is missing: the network adds it. */
export type ConsensusMessage =
  | {
      readonly kind: 'CanvassPosition';
      readonly logLeadershipTermId: number;
      readonly logPosition: number;
      readonly leadershipTermId: number;
    }
  | {
      readonly kind: 'RequestVote';
      readonly logLeadershipTermId: number;
      readonly logPosition: number;
      readonly candidateTermId: number;
    }
  | {
      readonly kind: 'Vote';
      readonly candidateTermId: number;
      readonly logLeadershipTermId: number;
      readonly logPosition: number;
      readonly vote: boolean;
    }
  | {
      readonly kind: 'NewLeadershipTerm';
      /** The last term in the receiver's recording log, as far as the leader knows. */
      readonly logLeadershipTermId: number;
      /** The first later term in the leader's recording log, and where it begins: the receiver's log must not go past this position. */
      readonly nextLeadershipTermId: number;
      readonly nextTermBaseLogPosition: number;
      readonly leadershipTermId: number;
      readonly termBaseLogPosition: number;
      /** Where the leader's log ends. */
      readonly logPosition: number;
      readonly commitPosition: number;
    }
  | { readonly kind: 'AppendPosition'; readonly leadershipTermId: number; readonly logPosition: number }
  | { readonly kind: 'CommitPosition'; readonly leadershipTermId: number; readonly logPosition: number }
  | { readonly kind: 'CatchupPosition'; readonly leadershipTermId: number; readonly logPosition: number }
  /**
   * Part of the log, starting at position `from`. Aeron's consensus protocol has no such message: the leader publishes
   * the log, archives record it, and the media driver resends what is lost.
   */
  | {
      readonly kind: 'Log';
      readonly leadershipTermId: number;
      readonly from: number;
      readonly entries: AeronLog;
    }
  /** Requests part of the log from the leader's archive. */
  | {
      readonly kind: 'ReplicateLog';
      readonly leadershipTermId: number;
      readonly from: number;
      readonly stopPosition: number;
    };

/** From a client to a member. */
export type IngressMessage =
  | { readonly kind: 'SessionConnectRequest'; readonly correlationId: number }
  | {
      readonly kind: 'SessionMessage';
      readonly clusterSessionId: number;
      readonly leadershipTermId: number;
      readonly payload: Payload;
    }
  | {
      readonly kind: 'SessionKeepAlive';
      readonly clusterSessionId: number;
      readonly leadershipTermId: number;
    };

interface SessionEvent {
  readonly kind: 'SessionEvent';
  readonly code: 'OK' | 'ERROR' | 'REDIRECT' | 'CLOSED';
  readonly clusterSessionId: number;
  /** Identifies the connect request. Not meaningful for `CLOSED`. */
  readonly correlationId: number;
  readonly leadershipTermId: number;
  readonly leaderMemberId: number;
  readonly detail: string;
}

interface NewLeaderEvent {
  readonly kind: 'NewLeaderEvent';
  readonly clusterSessionId: number;
  readonly leadershipTermId: number;
  readonly leaderMemberId: number;
}

/** From a member to a client. */
export type EgressMessage =
  | SessionEvent
  | NewLeaderEvent
  /** A message that a service has offered to the session. */
  | {
      readonly kind: 'SessionEgress';
      readonly clusterSessionId: number;
      readonly timestamp: number;
      readonly payload: Payload;
    };

export type ClusterMessage = ConsensusMessage | IngressMessage | EgressMessage;

export type ClusterMessageOf<Kind extends ClusterMessage['kind']> = Extract<
  ClusterMessage,
  { readonly kind: Kind }
>;
