import type { NodeId } from '../../sim/index.ts';
import { openLink } from './network.ts';
import type { FromServer, ToServer } from './protocol.ts';

export interface Client {
  /** Resolves when the servers have applied the command. Rejects if none has answered for a long time. */
  ask(command: string): Promise<void>;
  close(): void;
}

interface Asked {
  readonly command: string;
  readonly resolve: () => void;
  readonly reject: (error: Error) => void;
}

/** How long the client waits for an answer before it asks the next server, in milliseconds. */
const patience = 1_000;

/** How long it tries to send a request, in milliseconds: much longer than an election. */
const limit = 20_000;

/**
 * Sends one request after the other to the leader. Each request contains all commands that wait, as a list in JSON. A
 * request that is sent again keeps its number, so the servers execute it once.
 */
export function openClient(servers: readonly { readonly name: NodeId; readonly port: number }[]): Client {
  let waiting: Asked[] = [];
  let sent: readonly Asked[] = [];
  let request = 0;
  let command = '';
  /** The place of the server that probably leads. */
  let leader = 0;
  /** When the next server is asked, if no answer comes. */
  let dueAt = Infinity;
  let givenUpAt = Infinity;

  const links = servers.map(({ port }, place) =>
    openLink(port, {
      onValue: (value) => hear(value as FromServer),
      onDown: () => place === leader && soon(),
    }),
  );

  /** Commands that come at the same time share a request. */
  function gather(): void {
    setImmediate(() => {
      if (sent.length === 0 && waiting.length > 0) sendNext();
    });
  }

  function sendNext(): void {
    sent = waiting;
    waiting = [];
    request += 1;
    command = `[${sent.map((asked) => asked.command).join()}]`;
    givenUpAt = performance.now() + limit;
    send(leader);
  }

  function send(to: number): void {
    leader = to;
    dueAt = performance.now() + patience;
    if (links[to]!.isUp())
      links[to]!.send({ kind: 'request', client: 'lab', request, command } satisfies ToServer);
    else soon();
  }

  /** Asks another server in a moment. */
  function soon(): void {
    if (sent.length > 0) dueAt = 0;
  }

  function hear(answer: FromServer): void {
    if (answer.kind !== 'reply' || answer.request !== request || sent.length === 0) return;
    const { reply } = answer;
    if (reply.kind !== 'done') {
      const named = reply.kind === 'not-leader' ? servers.findIndex(({ name }) => name === reply.leader) : -1;
      // The server may not know yet that the leader is dead.
      return named >= 0 && links[named]!.isUp() ? send(named) : soon();
    }
    for (const { resolve } of finish()) resolve();
  }

  /** @returns the commands of the last request */
  function finish(): readonly Asked[] {
    const finished = sent;
    sent = [];
    dueAt = Infinity;
    givenUpAt = Infinity;
    gather();
    return finished;
  }

  const asking = setInterval(() => {
    const now = performance.now();
    if (now >= givenUpAt)
      for (const { reject } of finish())
        reject(new Error(`No server has responded for ${limit / 1000} seconds.`));
    else if (now >= dueAt) send((leader + 1) % servers.length);
  }, 20);

  return {
    ask: (command) =>
      new Promise((resolve, reject) => {
        waiting.push({ command, resolve, reject });
        if (waiting.length === 1) gather();
      }),
    close() {
      clearInterval(asking);
      for (const link of links) link.close();
    },
  };
}
