import { ClientSessions, type Payment, type Result } from '#solution/raft/client-sessions';
import { send, type NodeId, type Program } from '#course/sim';
import { runDeterministic } from '#systems/events/determinism-guard';
import { withReferenceMethods } from '#systems/harness/reference-fallback';
import type { ExerciseModelCheck, ModelInstance, GlobalState } from '#systems/harness/model-spec';

type Entry = { readonly kind: 'register' } | ({ readonly kind: 'pay' } & Payment);
type Response =
  | { readonly kind: 'registered'; readonly clientId: number }
  | ({ readonly kind: 'result'; readonly seq: number } & Result);
type Log = readonly { readonly from: NodeId; readonly entry: Entry; readonly response: Response }[];
type CreateSessions = (...args: ConstructorParameters<typeof ClientSessions>) => ClientSessions;

/** One per client, so a client that registers twice evicts another's session. */
const maxSessions = 2;

/** The amount for each sequence number, with a deliberate gap. The last payment is declined. */
const amounts: Readonly<Record<number, number>> = { 1: 10, 3: 500 };

export const modelCheckSpec: ExerciseModelCheck = {
  of: 'three payments',
  within: 'two clients, one duplicated message',
  worlds(own, onFallback) {
    const Sessions = (own['ClientSessions'] ?? ClientSessions) as typeof ClientSessions;
    const bank = bankWith((...args) =>
      withReferenceMethods(new Sessions(...args), new ClientSessions(...args), onFallback),
    ) as Program<unknown, unknown>;
    const world = (
      faults: ModelInstance['faults'],
      payments: Readonly<Record<NodeId, readonly number[]>>,
    ) => ({
      nodes: {
        bank,
        ...Object.fromEntries(Object.entries(payments).map(([name, seqs]) => [name, clientWith(seqs)])),
      },
      faults,
      broken: ({ nodes }: GlobalState) => compareWithReference(nodes['bank']!.state as Log),
    });
    return [world({ copies: 1 }, { Ana: [1, 3], Ben: [1] }), world({ copies: 2 }, { Ana: [1, 3], Ben: [] })];
  },
};

interface Client {
  readonly clientId: number | null;
  /** The sequence numbers that have no response yet. */
  readonly open: readonly number[];
}

/** Registers, and sends one payment after another. */
const clientWith = (seqs: readonly number[]): Program<unknown, unknown> => ({
  init: (): Client => ({ clientId: null, open: seqs }),
  step(before, input) {
    const state = before as Client;
    const sendNext = (clientId: number, open: readonly number[]) => ({
      state: { clientId, open },
      effects: open
        .slice(0, 1)
        .map((seq) => send('bank', { kind: 'pay', clientId, seq, euros: amounts[seq]! })),
    });
    if (input.kind === 'start') return { state, effects: [send('bank', { kind: 'register' })] };
    const { message } = input as { readonly message: Response };
    if (message.kind === 'registered' && state.clientId === null)
      return sendNext(message.clientId, state.open);
    if (message.kind === 'result' && message.seq === state.open[0] && state.clientId !== null)
      return sendNext(state.clientId, state.open.slice(1));
    return { state, effects: [] };
  },
});

/** Returns a function that applies the next entry to a new replica, whose clients share an account with €100. */
function createReplica(createSessions: CreateSessions): (entry: Entry) => Response {
  let balance = 100;
  let index = 0;
  const pay = ({ euros }: Payment): Result =>
    euros > balance ? { status: 'declined', balance } : { status: 'paid', balance: (balance -= euros) };
  const sessions = createSessions({ pay }, maxSessions);
  return (entry) =>
    entry.kind === 'register'
      ? { kind: 'registered', clientId: sessions.applyRegistration(++index) }
      : { kind: 'result', seq: entry.seq, ...sessions.applyPayment(++index, { ...entry }) };
}

/**
 * Stands in for a cluster's leader, which logs requests in arrival order. The model checker can't copy an instance
 * of a class, so the state is the log, and each step replays it.
 */
const bankWith = (createSessions: CreateSessions): Program<Log, Entry | Response> => ({
  init: () => [],
  step(log, input) {
    if (input.kind !== 'message') return { state: log, effects: [] };
    const [from, entry] = [input.from, input.message as Entry];
    const replay = () => {
      const apply = createReplica(createSessions);
      for (const earlier of log) apply(earlier.entry);
      return apply(entry);
    };
    const response = runDeterministic('ClientSessions', replay, 'use only what is in the log');
    return { state: [...log, { from, entry, response }], effects: [send(from, response)] };
  },
});

/** The task determines every result, but not the client IDs. */
function compareWithReference(log: Log): string | null {
  const apply = createReplica((...args) => new ClientSessions(...args));
  const referenceIds = new Map<number, number>();
  for (const { from, entry, response } of log) {
    const expected = apply(
      entry.kind === 'pay' ? { ...entry, clientId: referenceIds.get(entry.clientId)! } : entry,
    );
    if (response.kind === 'registered' && expected.kind === 'registered') {
      if (referenceIds.has(response.clientId))
        return `${from} was given client ID ${response.clientId}, which an earlier session has already used.`;
      referenceIds.set(response.clientId, expected.clientId);
    } else if (inWords(response) !== inWords(expected))
      return `${from} was told “${inWords(response)}” instead of “${inWords(expected)}”.`;
  }
  return null;
}

function inWords(response: Response): string {
  if (response.kind === 'registered') return 'registered';
  return response.balance === undefined
    ? response.status
    : `${response.status}, balance €${response.balance}`;
}
