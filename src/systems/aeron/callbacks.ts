import { bufferOf, byteLengthOf, type Bytes } from './buffer.ts';
import { frameHeaderLength, type AeronLogEntry, type LogEvent } from './log.ts';
import type { ServiceCluster } from './service-cluster.ts';
import type { ClusteredService, FragmentHandler } from './service.ts';

/** The callback that a service receives for each kind of entry; null for entries that only the consensus module handles. */
export const callbackByEventKind: Readonly<Record<LogEvent['kind'], keyof ClusteredService | null>> = {
  SessionOpenEvent: 'onSessionOpen',
  SessionCloseEvent: 'onSessionClose',
  SessionMessage: 'onSessionMessage',
  ServiceMessage: 'onSessionMessage',
  TimerEvent: 'onTimerEvent',
  NewLeadershipTermEvent: 'onNewLeadershipTermEvent',
  ClusterActionRequest: null,
};

/** Invokes the service callback that corresponds to a log entry. */
export function deliverEntry(
  entry: AeronLogEntry,
  service: ClusteredService,
  { sessionOf, removeSession }: Pick<ServiceCluster, 'sessionOf' | 'removeSession'>,
): void {
  const { timestamp, position } = entry;
  switch (entry.kind) {
    case 'SessionOpenEvent':
      return service.onSessionOpen(sessionOf(entry.clusterSessionId)!, timestamp);
    case 'SessionCloseEvent': {
      const session = removeSession(entry.clusterSessionId);
      if (session) service.onSessionClose(session, timestamp, entry.closeReason);
      return;
    }
    case 'SessionMessage':
    case 'ServiceMessage': {
      const session = entry.kind === 'SessionMessage' ? sessionOf(entry.clusterSessionId) : null;
      return deliverFragment(entry.payload.bytes, position, (...fragment) =>
        service.onSessionMessage(session, timestamp, ...fragment),
      );
    }
    case 'TimerEvent':
      return service.onTimerEvent(entry.correlationId, timestamp);
    case 'NewLeadershipTermEvent': {
      const { leadershipTermId, termBaseLogPosition, leaderMemberId } = entry;
      return service.onNewLeadershipTermEvent?.(
        leadershipTermId,
        position,
        timestamp,
        termBaseLogPosition,
        leaderMemberId,
        leadershipTermId,
        'MILLISECONDS',
        1,
      );
    }
    case 'ClusterActionRequest':
      return;
  }
}

/**
 * Passes a message to a handler at a non-zero offset, after a frame header, as Aeron does. A service that
 * reads from offset 0 gets the wrong bytes.
 */
export const deliverFragment = (bytes: Bytes, position: number, handler: FragmentHandler): void =>
  handler(bufferOf(bytes, frameHeaderLength), frameHeaderLength, byteLengthOf(bytes), { position });
