import type { NodeId } from '../../../sim/index.ts';

/** A topic with a replica of every partition on every broker, and the settings that determine its guarantees. */
export interface TopicConfig {
  readonly partitions: number;
  readonly brokers: readonly NodeId[];
  readonly controller: NodeId;
  /** With fewer in-sync replicas, the leader rejects `acks=all`, and consumers see no new records. */
  readonly minInsyncReplicas: number;
  /** Whether a replica that is not in sync may lead if no other can. The partition then works again, but may have lost records. */
  readonly uncleanLeaderElection: boolean;
  /** After how many milliseconds a follower that has not caught up leaves the ISR (`replica.lag.time.max.ms`). */
  readonly replicaLagTimeMax: number;
  /**
   * After how many milliseconds without a heartbeat the controller considers a broker failed
   * (`broker.session.timeout.ms`).
   */
  readonly brokerSessionTimeout: number;
}

/** Kafka's defaults, except for the times. These are seconds in Kafka, and shorter here to keep runs short. */
export const createTopicConfig = (settings: Partial<TopicConfig> = {}): TopicConfig => ({
  partitions: 1,
  brokers: ['b1', 'b2', 'b3'],
  controller: 'controller',
  minInsyncReplicas: 1,
  uncleanLeaderElection: false,
  replicaLagTimeMax: 400,
  brokerSessionTimeout: 300,
  ...settings,
});

/** How long the leader holds a fetch for which there is nothing new (`fetch.max.wait.ms`). */
export const fetchMaxWaitMs = 150;
export const heartbeatIntervalMs = 100;
