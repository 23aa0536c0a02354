import type { Puzzle, PuzzleRound, NodeDisplay } from './puzzle.ts';
import {
  paymentAmountEuros,
  paymentModel,
  noDuplicateCheck,
  duplicateCheckById,
  type PaymentState,
  type DuplicateCheck,
  type PaymentMessage,
  type PaymentNodes,
} from './payment-model.ts';

/** The model's bounds: Ana makes two payments, and one message can be duplicated. */
export const paymentModelBounds = { months: 2, copies: 1 } as const;

type Payments = Puzzle<PaymentNodes, PaymentMessage>;
const amount = `€${paymentAmountEuros}`;
const ordinals = ['first', 'second', 'third'];

/** Ana pays Ben, and the reader is the network between her phone and the bank. */
export const paymentPuzzle = (rounds: Payments['rounds'] = [withoutRule, withRule]): Payments => ({
  goal: 'Make the bank pay twice.',
  intro: 'Ana sends Ben 50 euros. You are the network: no message arrives unless you deliver it.',
  visibleNodes: ['phone', 'bank'],
  rounds,
  displayNode: (node, at) => (node === 'phone' ? phoneOf(at) : bankOf(at)),
  labelPacket: ({ message }) => ({
    text: message.kind === 'pay' ? `Pay Ben ${amount}` : 'Payment confirmed',
    note: `ID ${message.id}`,
  }),
  describeMove: (before, move, after) => {
    const [was, is] = [before.nodes.phone.state, after.nodes.phone.state];
    const hasRetried = is.month === was.month && is.tries > was.tries;
    const retry = hasRetried ? ' Ana’s phone gets no response and retries.' : '';
    if (move.kind === 'copy') return 'The message is duplicated.';
    if (move.kind === 'crash') return `The bank crashes and restarts, losing everything in memory.${retry}`;
    if (move.kind === 'timeout') return 'Ana’s phone times out and retries.';
    const { to, message } = move.packet;
    if (move.kind === 'lose')
      return `The ${message.kind === 'pay' ? 'request' : 'response'} is lost.${retry}`;
    if (to === 'bank')
      return paid(after).length > paid(before).length
        ? 'The bank pays Ben 50 euros and responds.'
        : 'The bank responds without paying.';
    if (is.month > was.month) return 'Ana sees the confirmation. A month later, she pays Ben again.';
    return is.isAnswered && !was.isAnswered
      ? 'Ana sees the confirmation.'
      : `Ana’s phone ignores the duplicate confirmation.${retry}`;
  },
  ending: (at) => {
    const { length } = paid(at);
    if (length === 0) return 'Ben wasn’t paid at all. Your goal is to get him paid twice.';
    return length === 1
      ? 'Ben was paid exactly once. Try losing a message.'
      : 'Ben got two payments in two months, as Ana intended.';
  },
});

const paid = ({ nodes }: PaymentState) => nodes.bank.state.books;

function phoneOf({ nodes, packets }: PaymentState): NodeDisplay {
  const { tries, isAnswered, month } = nodes.phone.state;
  const waits = packets.length === 0 ? 'No response' : tries > 1 ? 'Retrying…' : 'Sending…';
  return {
    name: 'Ana’s phone',
    value: amount,
    unit: 'to Ben',
    notes: [isAnswered ? 'Paid ✓' : waits, month > 0 ? 'a month later' : `${ordinals[tries - 1]} attempt`],
  };
}

function bankOf(at: PaymentState): NodeDisplay {
  const ids = paid(at);
  return {
    name: 'Bank',
    value: `€${ids.length * paymentAmountEuros}`,
    unit: 'paid to Ben',
    ...(ids.length > 0 && { is: new Set(ids).size < ids.length ? 'wrong' : 'good' }),
    notes: ids.map((id, index) => `ID ${id}${ids.indexOf(id) < index ? ' again' : ''}`),
  };
}

const wonBy = (broken: string, why: string) => ({
  headline: broken === 'twice' ? 'The bank has *paid twice.*' : 'Ben *was never paid.*',
  why,
});

const withoutRule: PuzzleRound<PaymentNodes, PaymentMessage> = {
  rules: paymentModel(noDuplicateCheck),
  won: (broken) => wonBy(broken, 'Ana sent one payment, but the bank executed it twice.'),
  next: 'Add a rule to fix it',
};

const withRule: PuzzleRound<PaymentNodes, PaymentMessage> = {
  rules: paymentModel(duplicateCheckById, paymentModelBounds),
  rule: 'Every payment has an ID, and the bank pays each ID only once.',
  power: 'Try again. You can now also copy one message.',
  proof: {
    claim: 'The bank pays twice in',
    why: 'One line of code stopped you.',
    within: 'with two payments, three attempts each and one duplicated message',
  },
};

/** The puzzle with the reader's condition, in which a counterexample is replayed. */
export const paymentPuzzleWithDuplicateCheck = (condition: DuplicateCheck): Payments =>
  paymentPuzzle([
    {
      rules: paymentModel(condition, paymentModelBounds),
      power: 'The bank now uses your condition. After the replay, you control the network again.',
      won: (broken) => wonBy(broken, 'Try a different run, or change your condition.'),
    },
  ]);

/** The puzzle with the reader's condition, in which the bank can crash once. */
export const paymentPuzzleWithBankCrash = (condition: DuplicateCheck): Payments =>
  paymentPuzzle([
    {
      rules: paymentModel(condition, { crashes: 1 }),
      power: 'The bank uses your fix, but now you can crash it once.',
      won: (broken) =>
        wonBy(broken, 'Your condition is correct, but `paid` is only in memory, so the crash erased it.'),
    },
  ]);
