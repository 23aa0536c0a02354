import {
  applyEntry,
  executeOnce,
  newReplica,
  openSession,
  restore,
  takeSnapshot,
  type ClientId,
  type Command,
  type Entry,
  type Replica,
  type Reply,
  type Snapshot,
} from '#solution/raft/exactly-once';
import { persist, send, type NodeId, type Program } from '#course/sim';
import { withReference } from '#systems/harness/reference-fallback';
import type { ExerciseOrders, ModelInstance, GlobalState } from '#systems/harness/model-spec';

const reference = { openSession, executeOnce, takeSnapshot, restore };

type Answer = typeof reference;
type Message = Entry | { readonly kind: 'answer'; readonly request: number; readonly reply: Reply };

/** As many as there are clients. One that registers twice takes the session of another. */
const maxSessions = 2;

/** Each client's commands, by the number of the request. A number is missing. */
const commands: Readonly<Record<NodeId, Readonly<Record<number, Command>>>> = {
  Ana: { 8: { account: 'rent', cents: 50 }, 10: { account: 'rent', cents: -80 } },
  Bob: { 8: { account: 'rent', cents: 40 } },
};

export const orders: ExerciseOrders = {
  of: 'three payments',
  within: 'two clients, one duplicated message',
  worlds(own, lent) {
    const bank = bankWith(withReference(own, reference, lent)) as Program<unknown, unknown>;
    const world = (
      faults: ModelInstance['faults'],
      requests: Readonly<Record<NodeId, readonly number[]>>,
    ) => ({
      nodes: {
        bank,
        ...Object.fromEntries(Object.entries(requests).map(([name, numbers]) => [name, clientWith(numbers)])),
      },
      faults,
      broken: ({ nodes }: GlobalState) => wrongAnswer(nodes['bank']!.state as Bank),
    });
    return [
      world({ copies: 1 }, { Ana: [8, 10], Bob: [8] }),
      world({ copies: 1, crashes: { bank: 1 } }, { Ana: [8, 10], Bob: [] }),
      world({ copies: 2 }, { Ana: [8, 10], Bob: [] }),
    ];
  },
};

interface Client {
  readonly session: ClientId | null;
  /** The numbers of the requests that have no answer yet. */
  readonly open: readonly number[];
}

/** Opens a session, and sends one command after another. */
const clientWith = (open: readonly number[]): Program<unknown, unknown> => ({
  init: (self): Client & { readonly self: NodeId } => ({ self, session: null, open }),
  step(before, input) {
    const state = before as Client & { readonly self: NodeId };
    const ask = (session: ClientId, open: readonly number[]) => ({
      state: { ...state, session, open },
      effects: open.slice(0, 1).map((request) =>
        send('bank', {
          kind: 'command',
          client: session,
          request,
          command: commands[state.self]![request]!,
        }),
      ),
    });
    if (input.kind === 'start') return { state, effects: [send('bank', { kind: 'register' })] };
    const { request, reply } = (input as { readonly message: Message & { readonly kind: 'answer' } }).message;
    if (reply.kind === 'registered' && state.session === null) return ask(reply.client, state.open);
    if (request === state.open[0] && state.session !== null) return ask(state.session, state.open.slice(1));
    return { state, effects: [] };
  },
});

interface Bank {
  readonly replica: Replica;
  /** The log, with the answer to each entry. */
  readonly log: readonly { readonly from: NodeId; readonly entry: Entry; readonly reply: Reply | null }[];
}

/** The leader of a cluster, whose log has the requests in the order of their arrival. It restarts from a snapshot. */
const bankWith = (answer: Answer): Program<Bank, Message> => ({
  init: () => ({ replica: newReplica, log: [] }),
  step(before, input) {
    if (input.kind === 'start') {
      const { snapshot, log } = input.disk as { readonly snapshot?: Snapshot; readonly log?: Bank['log'] };
      return { state: snapshot ? { replica: answer.restore(snapshot), log: log! } : before, effects: [] };
    }
    if (input.kind !== 'message' || input.message.kind === 'answer') return { state: before, effects: [] };
    const { from, message: entry } = input;
    const { replica, reply } = applyWith(answer, before.replica, entry);
    const log = [...before.log, { from, entry, reply }];
    const request = entry.kind === 'command' ? entry.request : 0;
    return {
      state: { replica, log },
      effects: [
        persist('log', log),
        persist('snapshot', answer.takeSnapshot(replica)),
        ...(reply ? [send(from, { kind: 'answer', request, reply } as const)] : []),
      ],
    };
  },
});

const applyWith = ({ openSession, executeOnce }: Answer, { lastApplied, ...rest }: Replica, entry: Entry) => {
  const replica = { ...rest, lastApplied: lastApplied + 1 };
  if (entry.kind === 'register') return openSession(replica, maxSessions);
  if (entry.kind === 'no-op') return { replica, reply: null };
  return executeOnce(replica, entry.client, entry.request, entry.command);
};

/** Compares the account and the answers with those of the reference for the same log. Sessions may have other ids. */
function wrongAnswer({ replica: own, log }: Bank): string | null {
  let wrong: string | null = null;
  const ids = new Map<string, ClientId>();
  let replica = newReplica;
  for (const { from, entry, reply } of log) {
    const session = entry.kind === 'command' ? (ids.get(`${from} ${entry.client}`) ?? entry.client) : 0;
    const right = applyEntry(
      replica,
      entry.kind === 'command' ? { ...entry, client: session } : entry,
      maxSessions,
    );
    replica = right.replica;
    if (reply?.kind === 'registered' && right.reply?.kind === 'registered')
      ids.set(`${from} ${reply.client}`, right.reply.client);
    else if (wordsOf(reply) !== wordsOf(right.reply))
      wrong ??= `Expected the bank to send ${from} “${wordsOf(right.reply)}”, but it sent “${wordsOf(reply)}”.`;
  }
  const [held, due] = [own, replica].map(({ machine }) => machine['rent'] ?? 0);
  return held === due ? wrong : `Expected a balance of ${due} cents, but the account holds ${held}.`;
}

const wordsOf = (reply: Reply | null): string => {
  if (reply?.kind !== 'done') return reply?.kind ?? 'nothing';
  const { done, balance } = reply.output ?? {};
  return `${done ? 'done' : 'not enough money'}, the balance is ${balance}`;
};
