import type { DirectBuffer } from './buffer.ts';

/**
 * A client's session with the cluster: the part of `io.aeron.cluster.client.AeronCluster` (Aeron 1.51) that the
 * course needs. It follows the leader, but doesn't resend anything.
 */
export interface AeronCluster {
  /** @returns a position, or a negative error code if nothing was sent. A message that was sent can still be lost. */
  offer(buffer: DirectBuffer, offset: number, length: number): number;
  /** Passes what has arrived to the listener. @returns the number of messages */
  pollEgress(): number;
  sendKeepAlive(): boolean;
  /** A closed session stays closed: connect again. */
  isClosed(): boolean;
}

/** What `pollEgress` calls: the part of `io.aeron.cluster.client.EgressListener` that the course needs. */
export interface EgressListener {
  onMessage(
    clusterSessionId: number,
    timestamp: number,
    buffer: DirectBuffer,
    offset: number,
    length: number,
  ): void;
  /** From now on, `offer` sends to the new leader. */
  onNewLeader(clusterSessionId: number, leadershipTermId: number, leaderMemberId: number): void;
}
