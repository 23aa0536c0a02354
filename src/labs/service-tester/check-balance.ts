import type { Answer, Payment } from './config.ts';

export interface Sent extends Payment {
  answer: Answer;
}

/** What is wrong with a payment, in money. */
export interface Fault {
  /**
   * - twice: it was charged more than once
   * - lost: it was acknowledged, and the balance never has it
   * - late: it was acknowledged, and the next balance did not have it
   * - stuck: it was sent again and again, and never acknowledged
   * - denied: the service says that it has the payment, and the balance never has it
   * - refused: the service says that it does not take the payment, and the balance has it
   * - uneven: what has left one account has not reached the other
   */
  readonly kind: 'twice' | 'lost' | 'late' | 'stuck' | 'denied' | 'refused' | 'uneven';
  readonly payment: Payment;
  /** How often the balance has the payment. */
  readonly times: number;
  readonly balance: number;
  readonly expected: number;
}

/**
 * Finds the first payment that the balance does not have once. The payments to an account are 1, 10, 100 and 1000 cents,
 * so that each digit of its balance counts one of them.
 */
export function findFault(sent: readonly Sent[], balance: number): Fault | undefined {
  const expected = sent.reduce((sum, { answer, cents }) => (answer === 'refused' ? sum : sum + cents), 0);
  for (const { answer, ...payment } of sent) {
    const times = timesIn(balance, payment);
    const kind = times > 1 ? 'twice' : (times < 1 ? missing : there)[answer];
    if (kind) return { kind, payment, times, balance, expected };
  }
  return undefined;
}

const timesIn = (balance: number, { cents }: Payment): number => Math.floor(balance / cents) % 10;

/** Finds the first payment that has changed the sum of two accounts. */
export function findGap(sent: readonly Sent[], paid: number, received: number): Fault | undefined {
  const payment = sent.find((each) => timesIn(paid, each) !== timesIn(received, each));
  const times = payment && timesIn(received, payment);
  return payment && { kind: 'uneven', payment, times: times!, balance: received, expected: paid };
}

type Kinds = Readonly<Partial<Record<Answer, Fault['kind']>>>;

/** What is wrong if the balance does not have a payment, and if it has it once. */
const missing: Kinds = { done: 'lost', known: 'denied', unknown: 'stuck' };
const there: Kinds = { unknown: 'stuck', refused: 'refused' };

/** A lock that a request has left behind ends by itself, and then the payment goes through. */
export const mayEnd = ({ kind }: Fault): boolean => kind === 'stuck' || kind === 'denied';
