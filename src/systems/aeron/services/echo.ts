import type { DirectBuffer } from '../buffer.ts';
import type { ClientMessageCodec } from '../client.ts';
import type { Application } from '../cluster.ts';
import type { ClientSession, Cluster, ClusteredService } from '../service.ts';

const MAX_ATTEMPTS = 3;

/** Sends every message back to the session from which it came. The service has no state, so its snapshot is empty. */
export class EchoService implements ClusteredService {
  private cluster!: Cluster;

  onStart(cluster: Cluster): void {
    this.cluster = cluster;
  }

  onSessionMessage(
    session: ClientSession | null,
    _timestamp: number,
    buffer: DirectBuffer,
    offset: number,
    length: number,
  ): void {
    if (session === null) return;
    const { idleStrategy } = this.cluster;
    idleStrategy.reset();
    // Bounded, so that a client that has stopped reading can't block the others.
    for (let attempt = 1; session.offer(buffer, offset, length) < 0 && attempt < MAX_ATTEMPTS; attempt++)
      idleStrategy.idle();
  }

  onSessionOpen(): void {}
  onSessionClose(): void {}
  onTimerEvent(): void {}
  onTakeSnapshot(): void {}
  onRoleChange(): void {}
  onTerminate(): void {}
}

const CORRELATION_ID_OFFSET = 0;
const TEXT_OFFSET = 8;

/** A request is any ASCII text, such as `hello`. */
export const echoProtocol: ClientMessageCodec = {
  encode(text, correlationId, buffer) {
    buffer.putLong(CORRELATION_ID_OFFSET, correlationId);
    return TEXT_OFFSET + buffer.putStringAscii(TEXT_OFFSET, text);
  },
  decode: (buffer) => ({
    correlationId: buffer.getLong(CORRELATION_ID_OFFSET),
    text: buffer.getStringAscii(TEXT_OFFSET),
  }),
};

export const echo: Application = { service: () => new EchoService(), protocol: echoProtocol };
