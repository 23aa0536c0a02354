import type { NodeId } from '../../sim/index.ts';
import { openReconnectingLink } from './network.ts';
import type { ServerToClientMessage, ServerInboundMessage } from './protocol.ts';

export interface RaftClient {
  /** Resolves when the command has been applied. Rejects if no server responds within 20 seconds. */
  submit(command: string): Promise<void>;
  close(): void;
}

interface PendingCommand {
  readonly command: string;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/** How long to wait for a reply before trying the next server. */
const attemptTimeoutMs = 1_000;

/** How long to keep retrying a request: much longer than an election. */
const requestTimeoutMs = 20_000;

/**
 * Sends one request at a time to the leader. Each request is a JSON array of all the waiting commands. A
 * retry reuses the request's sequence number, so the servers execute it only once.
 */
export function openRaftClient(
  servers: readonly { readonly name: NodeId; readonly port: number }[],
): RaftClient {
  let waiting: PendingCommand[] = [];
  let sent: readonly PendingCommand[] = [];
  let request = 0;
  let command = '';
  /** The index of the presumed leader. */
  let leader = 0;
  /** When to try the next server if there's no reply. */
  let dueAt = Infinity;
  let deadline = Infinity;

  const links = servers.map(({ port }, index) =>
    openReconnectingLink(port, {
      onValue: (value) => onResponse(value as ServerToClientMessage),
      onDown: () => index === leader && retrySoon(),
    }),
  );

  /** Waits a tick, so that commands submitted together share a request. */
  function scheduleSend(): void {
    setImmediate(() => {
      if (sent.length === 0 && waiting.length > 0) sendNext();
    });
  }

  function sendNext(): void {
    sent = waiting;
    waiting = [];
    request += 1;
    command = `[${sent.map((pending) => pending.command).join()}]`;
    deadline = performance.now() + requestTimeoutMs;
    send(leader);
  }

  function send(to: number): void {
    leader = to;
    dueAt = performance.now() + attemptTimeoutMs;
    if (links[to]!.isUp())
      links[to]!.send({ kind: 'request', client: 'lab', request, command } satisfies ServerInboundMessage);
    else retrySoon();
  }

  /** Tries the next server at the next check. */
  function retrySoon(): void {
    if (sent.length > 0) dueAt = 0;
  }

  function onResponse(response: ServerToClientMessage): void {
    if (response.kind !== 'reply' || response.request !== request || sent.length === 0) return;
    const { reply } = response;
    if (reply.kind !== 'done') {
      const leaderHint =
        reply.kind === 'not-leader' ? servers.findIndex(({ name }) => name === reply.leader) : -1;
      // The server might not know yet that the leader has crashed.
      return leaderHint >= 0 && links[leaderHint]!.isUp() ? send(leaderHint) : retrySoon();
    }
    for (const { resolve } of finish()) resolve();
  }

  /** Ends the current request, and returns its commands. */
  function finish(): readonly PendingCommand[] {
    const finished = sent;
    sent = [];
    dueAt = Infinity;
    deadline = Infinity;
    scheduleSend();
    return finished;
  }

  const retryTimer = setInterval(() => {
    const now = performance.now();
    if (now >= deadline)
      for (const { reject } of finish())
        reject(new Error(`No server has responded for ${requestTimeoutMs / 1000} seconds.`));
    else if (now >= dueAt) send((leader + 1) % servers.length);
  }, 20);

  return {
    submit: (command) =>
      new Promise((resolve, reject) => {
        waiting.push({ command, resolve, reject });
        if (waiting.length === 1) scheduleSend();
      }),
    close() {
      clearInterval(retryTimer);
      for (const link of links) link.close();
    },
  };
}
