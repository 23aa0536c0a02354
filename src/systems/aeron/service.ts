import type { DirectBuffer } from './buffer.ts';

/**
 * The part of an application that runs in Aeron Cluster. Names, argument order and meaning are those of
 * `io.aeron.cluster.service` (Aeron 1.51). On every member, one thread calls the service for one log entry after
 * another. Not included: claims and vectors, `Aeron` itself, authentication.
 */
export interface ClusteredService {
  /** @param snapshotImage the contents of the last snapshot; null if there is none */
  onStart(cluster: Cluster, snapshotImage: Image | null): void;
  onSessionOpen(session: ClientSession, timestamp: number): void;
  onSessionClose(session: ClientSession, timestamp: number, closeReason: CloseReason): void;
  /** @param session null if a service offered the message to the cluster */
  onSessionMessage(
    session: ClientSession | null,
    timestamp: number,
    buffer: DirectBuffer,
    offset: number,
    length: number,
    header: Header,
  ): void;
  onTimerEvent(correlationId: number, timestamp: number): void;
  onTakeSnapshot(snapshotPublication: ExclusivePublication): void;
  /**
   * Called when the member has become the leader, or a follower again. The role differs between members, so no
   * replicated state may depend on it. A service starts as a follower, and its role is never `CANDIDATE`.
   */
  onRoleChange(newRole: Role): void;
  /** Aeron calls this at a shutdown. The model's members only crash or stop, so it never does. */
  onTerminate(cluster: Cluster): void;
  onNewLeadershipTermEvent?(
    leadershipTermId: number,
    logPosition: number,
    timestamp: number,
    termBaseLogPosition: number,
    leaderMemberId: number,
    logSessionId: number,
    timeUnit: TimeUnit,
    appVersion: number,
  ): void;
}

export type Role = 'FOLLOWER' | 'CANDIDATE' | 'LEADER';
export type CloseReason = 'CLIENT_ACTION' | 'SERVICE_ACTION' | 'TIMEOUT';
export type TimeUnit = 'MILLISECONDS';

/** What a cluster offers its service during a callback. */
export interface Cluster {
  readonly memberId: number;
  readonly role: Role;
  /** The position at which the current entry ends, in bytes. */
  readonly logPosition: number;
  /** The timestamp of the current entry, in milliseconds. It is the same on every member and in every replay. */
  time(): number;
  readonly timeUnit: TimeUnit;
  getClientSession(clusterSessionId: number): ClientSession | null;
  clientSessions(): readonly ClientSession[];
  /** @throws Error if there is no such session */
  closeClientSession(clusterSessionId: number): boolean;
  /**
   * Requests a call of `onTimerEvent(correlationId)` at `deadline` or later. A second request with the same
   * correlation ID moves the deadline.
   *
   * @param deadline in milliseconds of cluster time
   * @returns false under back pressure: idle, and try again
   */
  scheduleTimer(correlationId: number, deadline: number): boolean;
  /** @returns false under back pressure. A timer that has already expired may still fire. */
  cancelTimer(correlationId: number): boolean;
  /**
   * Requests that a message from the service is appended to the log. The message arrives in `onSessionMessage`
   * without a session.
   *
   * @returns a position, or a negative error code
   */
  offer(buffer: DirectBuffer, offset: number, length: number): number;
  readonly idleStrategy: IdleStrategy;
}

export interface ClientSession {
  readonly id: number;
  readonly responseChannel: string;
  readonly isClosing: boolean;
  close(): void;
  /**
   * Sends a message to the client if this member is the leader. Otherwise it does nothing and returns `MOCKED_OFFER`.
   * Limit your retries: for a client that has stopped reading, the result stays `BACK_PRESSURED`.
   *
   * @returns a position, or a negative error code
   */
  offer(buffer: DirectBuffer, offset: number, length: number): number;
}

/** The result of `offer` on a member that is not the leader, where it deliberately does nothing. */
export const MOCKED_OFFER = 1;

/** The error codes that `offer` returns instead of a position, from `io.aeron.Publication`. `MAX_POSITION_EXCEEDED`, −5, is left out. */
export const NOT_CONNECTED = -1;
export const BACK_PRESSURED = -2;
/** A buffer was full, and the publication has moved to the next one: offer the message again. */
export const ADMIN_ACTION = -3;
export const CLOSED = -4;

export interface IdleStrategy {
  reset(): void;
  idle(workCount?: number): void;
}

export interface Header {
  /** The position at which the entry ends, in bytes. */
  readonly position: number;
}

export type FragmentHandler = (buffer: DirectBuffer, offset: number, length: number, header: Header) => void;

/** A recording that is read from beginning to end. */
export interface Image {
  /** Passes up to `fragmentLimit` fragments to the handler. @returns their number: 0 if none has arrived yet, or none is left */
  poll(fragmentHandler: FragmentHandler, fragmentLimit: number): number;
  readonly isEndOfStream: boolean;
}

export interface ExclusivePublication {
  /** @returns a position, or a negative error code if nothing was written */
  offer(buffer: DirectBuffer, offset: number, length: number): number;
  readonly position: number;
}
