import type { NodeId } from '../../../sim/index.ts';
import type { LogRecord } from './records.ts';

/**
 * Which replicas must have a record before its producer is acknowledged: none, the leader, or all that are in
 * sync at that time.
 */
export type Acks = 0 | 1 | 'all';

/**
 * The leader and the in-sync replicas of a partition. The controller decides them and sends them to every
 * broker.
 */
export interface PartitionLeaderAndIsr {
  /** `null` while no broker may lead. */
  readonly leader: NodeId | null;
  /** Increases with every change of the leader. */
  readonly leaderEpoch: number;
  /** The in-sync replicas, the leader included. */
  readonly isr: readonly NodeId[];
  /** Increases with every change. */
  readonly partitionEpoch: number;
}

export type ProducerRecord = Omit<LogRecord, 'leaderEpoch'>;

export type ProduceError = 'NOT_LEADER_OR_FOLLOWER' | 'NOT_ENOUGH_REPLICAS' | 'OUT_OF_ORDER_SEQUENCE_NUMBER';

export type KafkaMessage =
  // A producer and the leader
  | {
      readonly kind: 'produce';
      readonly partition: number;
      readonly correlationId: string;
      readonly acks: Acks;
      readonly record: ProducerRecord;
    }
  | {
      readonly kind: 'produced';
      readonly partition: number;
      readonly correlationId: string;
      readonly error: ProduceError | null;
      readonly offset: number | null;
      /** The leader at which to retry, if the broker knows it. */
      readonly leader: NodeId | null;
    }
  // A consumer or a follower, and the leader
  | FetchRequest
  | FetchResponse
  // Brokers and the controller
  /** A broker has started. Each start has a new incarnation. */
  | { readonly kind: 'register'; readonly incarnation: number }
  /** The broker is alive, and knows this version of the metadata. */
  | { readonly kind: 'heartbeat'; readonly metadataVersion: number }
  | {
      readonly kind: 'metadata';
      readonly version: number;
      readonly partitions: readonly PartitionLeaderAndIsr[];
    }
  /** A leader asks the controller to change the set of in-sync replicas. */
  | {
      readonly kind: 'alter-isr';
      readonly partition: number;
      readonly leaderEpoch: number;
      readonly partitionEpoch: number;
      readonly isr: readonly NodeId[];
    };

export interface FetchRequest {
  readonly kind: 'fetch';
  readonly partition: number;
  /** The offset of the first record wanted. From a follower, it also means that it has every record below this offset. */
  readonly offset: number;
  /** `null` for a consumer. */
  readonly follower: FollowerPosition | null;
}

export interface FollowerPosition {
  readonly leaderEpoch: number;
  /** The epoch of its last record; `null` for an empty log. */
  readonly lastEpoch: number | null;
  readonly highWatermark: number;
}

export interface FetchResponse {
  readonly kind: 'fetched';
  readonly partition: number;
  /** The requested offset. */
  readonly offset: number;
  readonly error: 'NOT_LEADER_OR_FOLLOWER' | 'OFFSET_OUT_OF_RANGE' | null;
  readonly records: readonly LogRecord[];
  readonly highWatermark: number;
  readonly logEndOffset: number;
  readonly leaderEpoch: number;
  /** Where the follower's log diverges from the leader's. The follower truncates its log before it fetches again. */
  readonly diverging: { readonly epoch: number; readonly end: number } | null;
  readonly leader: NodeId | null;
}
