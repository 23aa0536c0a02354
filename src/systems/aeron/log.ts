import { partitionPoint } from '../../lib/data/partition-point.ts';
import { byteLengthOf, type Bytes } from './buffer.ts';
import type { CloseReason } from './service.ts';

/** An entry of the cluster's log. Its id is the position at which it ends, in bytes from the beginning of the log. */
export type AeronLogEntry = EntryHeader & LogEvent;

interface EntryHeader {
  readonly position: number;
  readonly leadershipTermId: number;
  /** The leader's cluster time when it appended the entry, in milliseconds. */
  readonly timestamp: number;
}

export type LogEvent =
  | {
      readonly kind: 'SessionOpenEvent';
      readonly clusterSessionId: number;
      readonly correlationId: number;
      readonly responseChannel: string;
    }
  | {
      readonly kind: 'SessionCloseEvent';
      readonly clusterSessionId: number;
      readonly closeReason: CloseReason;
    }
  | { readonly kind: 'SessionMessage'; readonly clusterSessionId: number; readonly payload: Payload }
  /** A message that a service has offered to the cluster. In Aeron it is a session message whose session id is the number of the message. */
  | { readonly kind: 'ServiceMessage'; readonly serviceMessageId: number; readonly payload: Payload }
  | { readonly kind: 'TimerEvent'; readonly correlationId: number }
  | { readonly kind: 'ClusterActionRequest'; readonly action: ClusterAction }
  | {
      readonly kind: 'NewLeadershipTermEvent';
      readonly termBaseLogPosition: number;
      readonly leaderMemberId: number;
    };

export type ClusterAction = 'SNAPSHOT';

export interface Payload {
  readonly bytes: Bytes;
  /** The message as text, for the trace. Services don't see it. */
  readonly text: string;
}

export const frameHeaderLength = 32;
const frameAlignment = 32;
const sbeHeaderLength = 8;

/** The fixed part of each message, from Aeron's `aeron-cluster-codecs.xml`. */
const blockLength: Readonly<Record<LogEvent['kind'], number>> = {
  SessionOpenEvent: 36,
  SessionCloseEvent: 28,
  SessionMessage: 24,
  ServiceMessage: 24,
  TimerEvent: 24,
  ClusterActionRequest: 32,
  NewLeadershipTermEvent: 48,
};

/** A longer message is sent in several frames. The limit is Aeron’s default MTU of 1,408 bytes without the frame header. */
export const maxPayloadLength = 1_376;

/** How many bytes a message takes in a stream, with a header for each frame and the padding of the last one. */
export function lengthInStream(length: number): number {
  const frames = Math.max(1, Math.ceil(length / maxPayloadLength));
  return Math.ceil((length + frames * frameHeaderLength) / frameAlignment) * frameAlignment;
}

/** How many bytes an entry takes in the log. */
export const frameLength = (event: LogEvent): number =>
  lengthInStream(sbeHeaderLength + blockLength[event.kind] + variableLength(event));

const variableLength = (event: LogEvent): number => {
  if (event.kind === 'SessionMessage' || event.kind === 'ServiceMessage')
    return byteLengthOf(event.payload.bytes);
  // The channel and the principal each follow their length, which is an int.
  if (event.kind === 'SessionOpenEvent') return 8 + event.responseChannel.length;
  return 0;
};

/** The recorded log: entries without a gap, from position 0. */
export type AeronLog = readonly AeronLogEntry[];

export const appendPositionOf = (log: AeronLog): number => log.at(-1)?.position ?? 0;

/** How many entries end at the position or before it. */
const countUpTo = (log: AeronLog, position: number): number =>
  partitionPoint(log, (entry) => entry.position <= position);

/** The entries after one position, up to another. An entry must end at each of them. */
export const entriesBetween = (log: AeronLog, from: number, to = Infinity): AeronLog =>
  log.slice(countUpTo(log, from), to === Infinity ? undefined : countUpTo(log, to));

export const truncate = (log: AeronLog, position: number): AeronLog => log.slice(0, countUpTo(log, position));

/** Whether an entry ends at the position. */
export const isEntryBoundary = (log: AeronLog, position: number): boolean =>
  position === 0 || log[countUpTo(log, position) - 1]?.position === position;
