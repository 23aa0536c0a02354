import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { encodeFrame, InvalidFrameError, createFrameReader } from '../../grading/sandbox/process/framing.ts';

/** One end of a TCP connection that carries framed values. */
export interface FramedConnection {
  /** False if a value sent now would be dropped. */
  isUp(): boolean;
  send(value: unknown): void;
}

/** Listens on 127.0.0.1. With port 0, the operating system chooses a port. Rejects if the port is in use. */
export function listenForFramedValues(
  port: number,
  onValue: (value: unknown, from: FramedConnection) => void,
): Promise<{ readonly port: number; close(): void }> {
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    const connection = { send: coalescingSender(socket), isUp: () => !socket.destroyed };
    sockets.add(socket);
    socket.on(
      'data',
      frameReader(socket, (value) => onValue(value, connection)),
    );
    socket.on('error', () => {});
    socket.on('close', () => sockets.delete(socket));
  });
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen(port, '127.0.0.1', () =>
      resolve({
        port: (server.address() as AddressInfo).port,
        close() {
          server.close();
          for (const socket of sockets) socket.destroy();
        },
      }),
    );
  });
}

export interface ReconnectingLink extends FramedConnection {
  close(): void;
}

export interface LinkOptions {
  readonly onValue?: (value: unknown) => void;
  /** Called each time the connection is established. */
  readonly onUp?: () => void;
  /** Called when the connection breaks, and when an attempt to connect fails. */
  readonly onDown?: () => void;
}

/** The most data to buffer for a server that isn't reading. Further messages to it are dropped. */
const maxBacklogBytes = 16 * 1024 * 1024;

/**
 * A connection that reconnects whenever it breaks. Messages sent in the meantime are dropped, which is safe
 * because Raft retries.
 */
export function openReconnectingLink(
  port: number,
  { onValue = () => {}, onUp, onDown }: LinkOptions = {},
): ReconnectingLink {
  let socket: Socket;
  let send: FramedConnection['send'];
  let isUp = false;
  let isClosed = false;

  function open(): void {
    socket = connect({ port, host: '127.0.0.1', noDelay: true });
    send = coalescingSender(socket);
    socket.on('data', frameReader(socket, onValue));
    socket.on('error', () => {});
    socket.on('connect', () => {
      isUp = true;
      onUp?.();
    });
    socket.on('close', () => {
      isUp = false;
      if (isClosed) return;
      setTimeout(() => isClosed || open(), 20);
      onDown?.();
    });
  }

  open();
  return {
    isUp: () => isUp,
    send(value) {
      if (isUp && socket.writableLength < maxBacklogBytes) send(value);
    },
    close() {
      isClosed = true;
      socket.destroy();
    },
  };
}

/** Decodes frames, and disconnects a peer that sends anything else. */
function frameReader(socket: Socket, onFrame: (value: unknown) => void): (bytes: Buffer) => void {
  const read = createFrameReader(onFrame);
  return (bytes) => {
    try {
      read(bytes);
    } catch (error) {
      if (!(error instanceof InvalidFrameError)) throw error;
      socket.destroy();
    }
  };
}

/** Coalesces everything sent in one tick into a single write. */
function coalescingSender(socket: Socket): FramedConnection['send'] {
  let frames: Buffer[] = [];
  return (value) => {
    frames.push(encodeFrame(value));
    if (frames.length > 1) return;
    process.nextTick(() => {
      socket.write(Buffer.concat(frames));
      frames = [];
    });
  };
}
