import type { NodeId } from '../../sim/index.ts';
import { openReconnectingLink } from './network.ts';
import type { ServerToClientMessage, ServerInboundMessage } from './protocol.ts';

export interface RaftClient {
  /** Resolves to the output of the command's request. Rejects if no server has executed it in time. */
  submit(command: string, options?: RequestOptions): Promise<unknown>;
  close(): void;
}

export interface RaftClientOptions {
  /** The name of its session, which no other client can have. */
  readonly name?: NodeId;
  /** Whether a request is a JSON array of all the waiting commands, instead of one command. */
  readonly batches?: boolean;
}

interface RequestOptions {
  /** The index of the server to try first. The default is the last known leader. */
  readonly first?: number | undefined;
  /** How long to keep retrying a request. The default is much longer than an election. */
  readonly timeoutMs?: number;
}

interface PendingCommand extends RequestOptions {
  readonly command: string;
  readonly resolve: (output: unknown) => void;
  readonly reject: (error: Error) => void;
}

/** How long to wait for a reply before trying the next server. */
const attemptTimeoutMs = 1_000;

/**
 * Sends one request at a time to the leader. A retry reuses the request's sequence number, so the
 * servers execute it only once.
 */
export function openRaftClient(
  servers: readonly { readonly name: NodeId; readonly port: number }[],
  { name: client = 'lab', batches = true }: RaftClientOptions = {},
): RaftClient {
  const waiting: PendingCommand[] = [];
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
      onValue: (value) => onResponse(value as ServerToClientMessage, index),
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
    sent = waiting.splice(0, batches ? Infinity : 1);
    request += 1;
    command = batches ? `[${sent.map((pending) => pending.command).join()}]` : sent[0]!.command;
    const { first = leader, timeoutMs = 20_000 } = sent[0]!;
    deadline = performance.now() + timeoutMs;
    send(first);
  }

  function send(to: number): void {
    leader = to;
    dueAt = performance.now() + attemptTimeoutMs;
    if (links[to]!.isUp())
      links[to]!.send({ kind: 'request', client, request, command } satisfies ServerInboundMessage);
    else retrySoon();
  }

  /** Tries the next server at the next check. */
  function retrySoon(): void {
    if (sent.length > 0) dueAt = 0;
  }

  function onResponse(response: ServerToClientMessage, from: number): void {
    if (response.kind !== 'reply' || response.request !== request || sent.length === 0) return;
    const { reply } = response;
    if (reply.kind !== 'done') {
      const leaderHint =
        reply.kind === 'not-leader' ? servers.findIndex(({ name }) => name === reply.leader) : -1;
      // The hint can be stale: it can name a leader that has crashed, or this server after it has stepped down.
      return leaderHint !== from && links[leaderHint]?.isUp() ? send(leaderHint) : retrySoon();
    }
    for (const { resolve } of finish()) resolve(reply.output);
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
      for (const { reject } of finish()) reject(new Error('No server has responded in time.'));
    else if (now >= dueAt) send((leader + 1) % servers.length);
  }, 20);

  return {
    submit: (command, options) =>
      new Promise((resolve, reject) => {
        waiting.push({ ...options, command, resolve, reject });
        if (waiting.length === 1) scheduleSend();
      }),
    close() {
      clearInterval(retryTimer);
      for (const link of links) link.close();
    },
  };
}
