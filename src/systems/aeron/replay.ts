import { bufferOf, byteLengthOf, type Bytes } from './buffer.ts';
import type { Application } from './cluster.ts';
import { createContainer } from './container.ts';
import type { AeronLog } from './log.ts';

export interface LogReplayResult {
  /**
   * Request text → the responses that its session received. There are several if the log contains the request
   * more than once.
   */
  readonly responses: ReadonlyMap<string, readonly string[]>;
  /** The fields of the service after the last entry. */
  readonly service: unknown;
}

/**
 * Replays a log from the start in a new service, as if it had always been the leader. Tests use the result as
 * an oracle.
 */
export function replay({ service, protocol }: Application, log: AeronLog): LogReplayResult {
  const describe = (bytes: Bytes) => protocol.decode(bufferOf(bytes), byteLengthOf(bytes)).text;
  const container = createContainer({ memberId: 0, service, describe });
  const responses = new Map<string, readonly string[]>();
  let sessions: { id: number; responseChannel: string; isClosing: boolean }[] = [];
  const contextAt = (logPosition: number, timestamp: number) =>
    ({ role: 'LEADER', clock: 0, logPosition, timestamp, sessions }) as const;
  container.start(contextAt(0, 0), null);
  for (const entry of log) {
    if (entry.kind === 'SessionOpenEvent') {
      const { clusterSessionId: id, responseChannel } = entry;
      sessions = [...sessions, { id, responseChannel, isClosing: false }];
    }
    const calls = container.apply(entry, contextAt(entry.position, entry.timestamp));
    if (entry.kind === 'SessionMessage') {
      const texts = calls.flatMap((call) => (call.kind === 'egress' ? [call.payload.text] : []));
      responses.set(entry.payload.text, [...(responses.get(entry.payload.text) ?? []), ...texts]);
    }
    if (entry.kind === 'SessionCloseEvent')
      sessions = sessions.filter(({ id }) => id !== entry.clusterSessionId);
  }
  return { responses, service: container.fields() };
}
