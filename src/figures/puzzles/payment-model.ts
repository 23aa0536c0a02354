import { cancelTimer, persist, send, setTimer, type Program, type StepResult } from '../../sim/index.ts';
import type { ModelSpec, GlobalState } from '../../sim/model-check/global-state.ts';

export interface PaymentRequest {
  readonly id: number;
  readonly euros: number;
}

/** The bank's duplicate check: true to confirm without paying. `paid` holds the IDs that it has in memory. */
export type DuplicateCheck = (payment: PaymentRequest, paid: readonly number[]) => boolean;

/**
 * The IDs of Ana's payments, one per month. They aren't increasing, so comparing IDs isn't a valid solution.
 */
export const paymentIds: readonly number[] = [7, 4, 9];
export const paymentAmountEuros = 50;

export type PaymentMessage =
  | ({ readonly kind: 'pay' } & PaymentRequest)
  | { readonly kind: 'done'; readonly id: number };

interface Phone {
  /** Which payment she is making, from 0. */
  readonly month: number;
  readonly tries: number;
  readonly isAnswered: boolean;
}

interface Bank {
  /** The payments that Ben has received. Persisted. */
  readonly books: readonly number[];
  /** The IDs that the condition sees. In memory only. */
  readonly paid: readonly number[];
  /** A payment that was confirmed but never made. */
  readonly forgotten: number | null;
}

export type PaymentNodes = { readonly phone: Phone; readonly bank: Bank };
export type PaymentState = GlobalState<PaymentNodes, PaymentMessage>;

interface PaymentBounds {
  readonly months?: number;
  readonly copies?: number;
  readonly crashes?: number;
  readonly tries?: number;
}

/** The model: Ana pays Ben. After the confirmation, she makes next month's payment with a new ID. */
export const paymentModel = (
  condition: DuplicateCheck,
  { months = 1, copies = 0, crashes = 0, tries = 3 }: PaymentBounds = {},
): ModelSpec<PaymentNodes, PaymentMessage> => ({
  nodes: { phone: phone(months, tries), bank: bank(condition) },
  isLossy: true,
  faults: { copies, ...(crashes > 0 && { crashes: { bank: crashes } }) },
  idleTimeoutNodes: ['phone'],
  violation: ({ nodes }) => {
    const { books, forgotten } = nodes.bank.state;
    if (new Set(books).size < books.length) return 'twice';
    return forgotten === null ? null : 'never';
  },
});

const phone = (months: number, maxTries: number): Program<Phone, PaymentMessage> => {
  const sendPayment = (month: number, tries: number): StepResult<Phone, PaymentMessage> => ({
    state: { month, tries, isAnswered: false },
    effects: [
      send('bank', { kind: 'pay', id: paymentIds[month]!, euros: paymentAmountEuros }),
      ...(tries < maxTries ? [setTimer('again', 1_000)] : []),
    ],
  });
  return {
    init: () => ({ month: 0, tries: 0, isAnswered: false }),
    step(state, input) {
      const { month, tries, isAnswered } = state;
      if (input.kind === 'start') return sendPayment(0, 1);
      if (input.kind === 'timer') return sendPayment(month, tries + 1);
      const isConfirmation =
        input.kind === 'message' && input.message.id === paymentIds[month] && !isAnswered;
      if (!isConfirmation) return { state, effects: [] };
      if (month + 1 < months) return sendPayment(month + 1, 1);
      return { state: { ...state, isAnswered: true }, effects: [cancelTimer('again')] };
    },
  };
};

const bank = (condition: DuplicateCheck): Program<Bank, PaymentMessage> => ({
  init: () => ({ books: [], paid: [], forgotten: null }),
  step(state, input) {
    if (input.kind === 'start') {
      const books = (input.disk['books'] as Bank['books'] | undefined) ?? [];
      return { state: { ...state, books }, effects: [] };
    }
    if (input.kind !== 'message' || input.message.kind !== 'pay') return { state, effects: [] };
    const { id, euros } = input.message;
    const done = send(input.from, { kind: 'done', id } satisfies PaymentMessage);
    if (condition({ id, euros }, state.paid)) {
      const isForgotten = state.forgotten === null && !state.books.includes(id);
      return { state: isForgotten ? { ...state, forgotten: id } : state, effects: [done] };
    }
    const books = [...state.books, id];
    return {
      state: { ...state, books, paid: [...state.paid, id] },
      effects: [persist('books', books), done],
    };
  },
});

export const noDuplicateCheck: DuplicateCheck = () => false;
export const duplicateCheckById: DuplicateCheck = ({ id }, paid) => paid.includes(id);
