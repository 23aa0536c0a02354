import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { frameOf, NoFrame, readFrames } from '../../grading/sandbox/process/framing.ts';

/** One end of a connection. */
export interface Connection {
  /** False if what is sent now gets lost. */
  isUp(): boolean;
  send(value: unknown): void;
}

/** Takes connections from this computer only. With port 0, the system chooses one. Rejects if the port is taken. */
export function listen(
  port: number,
  onValue: (value: unknown, from: Connection) => void,
): Promise<{ readonly port: number; close(): void }> {
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    const connection = { send: gathered(socket), isUp: () => !socket.destroyed };
    sockets.add(socket);
    socket.on(
      'data',
      reading(socket, (value) => onValue(value, connection)),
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

export interface Link extends Connection {
  close(): void;
}

export interface LinkOptions {
  readonly onValue?: (value: unknown) => void;
  /** Called for each connection. */
  readonly onUp?: () => void;
  /** Called when a connection breaks, and when an attempt to connect fails. */
  readonly onDown?: () => void;
}

/** So many bytes may wait for a server that does not read them. Later messages to it get lost. */
const longestBacklog = 16 * 1024 * 1024;

/**
 * A connection that is opened again each time it breaks. A message that cannot be sent now gets lost, because its sender
 * will send a newer one.
 */
export function openLink(port: number, { onValue = () => {}, onUp, onDown }: LinkOptions = {}): Link {
  let socket: Socket;
  let send: Connection['send'];
  let isUp = false;
  let isClosed = false;

  function open(): void {
    socket = connect({ port, host: '127.0.0.1', noDelay: true });
    send = gathered(socket);
    socket.on('data', reading(socket, onValue));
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
      if (isUp && socket.writableLength < longestBacklog) send(value);
    },
    close() {
      isClosed = true;
      socket.destroy();
    },
  };
}

/** Ends the connection with a peer that sends anything but frames. */
function reading(socket: Socket, take: (value: unknown) => void): (bytes: Buffer) => void {
  const read = readFrames(take);
  return (bytes) => {
    try {
      read(bytes);
    } catch (error) {
      if (!(error instanceof NoFrame)) throw error;
      socket.destroy();
    }
  };
}

/** Sends everything from one turn of the event loop in a single write. */
function gathered(socket: Socket): Connection['send'] {
  let frames: Buffer[] = [];
  return (value) => {
    frames.push(frameOf(value));
    if (frames.length > 1) return;
    process.nextTick(() => {
      socket.write(Buffer.concat(frames));
      frames = [];
    });
  };
}
