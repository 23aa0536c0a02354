import { send, type Program } from '../../../src/sim/index.ts';
import type { ModelSpec, GlobalState } from '../../../src/sim/model-check/global-state.ts';
import type { Puzzle } from '../../../src/figures/puzzles/puzzle.ts';

type Term = number;
type Message = { readonly kind: 'write'; readonly token: Term } | { readonly kind: 'elected' };

interface Database {
  readonly highestToken: Term;
  /** The terms of the leaders whose prices were written, in this order. */
  readonly terms: readonly Term[];
}
interface Leader {
  readonly isLeader: boolean;
}
type Nodes = { readonly voters: null; readonly database: Database } & Readonly<Record<'n1' | 'n2', Leader>>;
type FencingState = GlobalState<Nodes, Message>;

const prices: Readonly<Record<Term, string>> = { 1: '€10', 2: '€20' };

/** Writes its price as soon as it becomes leader. */
const leader = (term: Term, electedOn: 'start' | 'message'): Program<Leader, Message> => ({
  init: () => ({ isLeader: false }),
  step: (state, { kind }) =>
    kind === electedOn && !state.isLeader
      ? {
          state: { isLeader: true },
          effects: [send('database', { kind: 'write', token: term })],
        }
      : { state, effects: [] },
});

/** Without fencing, it forgets which terms it has seen. */
const database = (isFenced: boolean): Program<Database, Message> => ({
  init: () => ({ highestToken: 0, terms: [] }),
  step(state, input) {
    if (input.kind !== 'message' || input.message.kind === 'elected') return { state, effects: [] };
    const { token } = input.message;
    // The leaders ignore replies, so none is sent.
    if (token < state.highestToken) return { state, effects: [] };
    return {
      state: {
        highestToken: isFenced ? token : 0,
        terms: [...state.terms, token],
      },
      effects: [],
    };
  },
});

/** Notifies n2 that it won term 2. n1 isn’t notified. */
const voters: Program<null, Message> = {
  init: () => null,
  step: (state, { kind }) => ({
    state,
    effects: kind === 'start' ? [send('n2', { kind: 'elected' })] : [],
  }),
};

const modelOf = (isFenced: boolean, copies = 0): ModelSpec<Nodes, Message> => ({
  nodes: {
    voters,
    n1: leader(1, 'start'),
    database: database(isFenced),
    n2: leader(2, 'message'),
  },
  faults: { copies },
  violation: (at) => (hasStaleWrite(at) ? 'old price' : null),
});

/** Whether an old price has replaced a new one, even if the new one was written once more. */
const hasStaleWrite = ({ nodes }: FencingState): boolean => {
  const { terms } = nodes.database.state;
  return terms.some((term, index) => index > 0 && term < terms[index - 1]!);
};

const fencingPuzzle: Puzzle<Nodes, Message> = {
  goal: 'Overwrite the new price with the old one.',
  intro:
    'n1, the leader of term 1, has sent the database the old price, €10. The other servers have since voted for n2 in term 2. You control the network.',
  visibleNodes: ['n1', 'database', 'n2'],
  rounds: [
    {
      rules: modelOf(false),
      rule: 'When n2 receives the votes, it becomes leader and sends the new price, €20. The database applies every write as it arrives.',
      won: () => ({
        headline: 'The *old price* is back.',
        why: 'n1’s write was delayed, and the database applied it. It can’t tell that n1 is no longer the leader.',
      }),
      next: 'Add fencing tokens',
    },
    {
      rules: modelOf(true, 2),
      rule: 'Each write carries its leader’s term as a token. The database rejects a token lower than the highest it has seen.',
      power: 'Try again. This time, you can also duplicate two messages.',
      proof: {
        claim: 'The old price comes back in',
        why: 'Once n2’s write is applied, the database has seen token 2, and all of n1’s writes carry token 1.',
        within: 'with up to two duplicates',
        without: modelOf(false, 2),
      },
    },
  ],
  displayNode(node, at) {
    const { n1, n2, database } = at.nodes;
    if (node !== 'database') {
      const { isLeader } = (node === 'n1' ? n1 : n2).state;
      const note = node === 'n1' ? 'term 1' : 'term 2';
      return isLeader
        ? { name: node, role: 'leader', value: 'Leader', unit: note }
        : { name: node, role: 'candidate', value: 'Candidate', unit: note };
    }
    const { highestToken, terms } = database.state;
    return {
      name: 'Database',
      value: prices[terms.at(-1) ?? 0] ?? '–',
      unit: 'stored price',
      ...(hasStaleWrite(at) && { is: 'wrong' }),
      notes: highestToken > 0 ? [`highest token: ${highestToken}`] : [],
    };
  },
  labelPacket: ({ message }) =>
    message.kind === 'elected'
      ? { text: 'Votes for n2' }
      : {
          text: `Write ${prices[message.token]}`,
          note: `from term ${message.token}`,
        },
  describeMove(before, move, after) {
    if (move.kind !== 'deliver') return 'The message is duplicated.';
    const { message } = move.packet;
    if (message.kind === 'elected')
      return before.nodes.n2.state.isLeader
        ? 'n2 is already the leader.'
        : 'n2 becomes leader and sends its price. n1 hasn’t been notified.';
    const price = prices[message.token];
    const isRejected = after.nodes.database.state.terms.length === before.nodes.database.state.terms.length;
    return isRejected
      ? `The database rejects ${price}, because it has seen a higher token.`
      : `The price is now ${price}.`;
  },
  ending: () => 'The database kept the new price. Try another order.',
};

export default fencingPuzzle;
