import { cancelTimer, persist, send, setTimer, type Program, type StepResult } from '../sim/index.ts';
import type { ModelSpec, GlobalState } from '../sim/model-check/global-state.ts';

export interface Payment {
  readonly id: number;
  readonly euros: number;
}

/** Whether the bank answers without paying. `paid` has the numbers that it remembers. */
export type Condition = (payment: Payment, paid: readonly number[]) => boolean;

/** The numbers of Ana's payments, month by month. They do not rise, so nobody gets by with comparing them. */
export const numbers: readonly number[] = [7, 4, 9];
export const euros = 50;

export type Message = ({ readonly kind: 'pay' } & Payment) | { readonly kind: 'done'; readonly id: number };

interface Phone {
  /** Which payment she is making, from 0. */
  readonly month: number;
  readonly tries: number;
  readonly isAnswered: boolean;
}

interface Bank {
  /** The payments that Ben has received. On the disk. */
  readonly books: readonly number[];
  /** The list in the bank's code. In memory. */
  readonly paid: readonly number[];
  /** A payment that was answered with “done” and never made. */
  readonly forgotten: number | null;
}

export type Nodes = { readonly phone: Phone; readonly bank: Bank };
export type AtBank = GlobalState<Nodes, Message>;

interface Powers {
  readonly months?: number;
  readonly copies?: number;
  readonly crashes?: number;
  readonly tries?: number;
}

/** Ana pays Ben. When she hears that it is done, she pays him again a month later, under another number. */
export const payments = (
  condition: Condition,
  { months = 1, copies = 0, crashes = 0, tries = 3 }: Powers = {},
): ModelSpec<Nodes, Message> => ({
  nodes: { phone: phone(months, tries), bank: bank(condition) },
  isLossy: true,
  faults: { copies, ...(crashes > 0 && { crashes: { bank: crashes } }) },
  impatient: ['phone'],
  broken: ({ nodes }) => {
    const { books, forgotten } = nodes.bank.state;
    if (new Set(books).size < books.length) return 'twice';
    return forgotten === null ? null : 'never';
  },
});

const phone = (months: number, most: number): Program<Phone, Message> => {
  const ask = (month: number, tries: number): StepResult<Phone, Message> => ({
    state: { month, tries, isAnswered: false },
    effects: [
      send('bank', { kind: 'pay', id: numbers[month]!, euros }),
      ...(tries < most ? [setTimer('again', 1_000)] : []),
    ],
  });
  return {
    init: () => ({ month: 0, tries: 0, isAnswered: false }),
    step(state, input) {
      const { month, tries, isAnswered } = state;
      if (input.kind === 'start') return ask(0, 1);
      if (input.kind === 'timer') return ask(month, tries + 1);
      const isNews = input.kind === 'message' && input.message.id === numbers[month] && !isAnswered;
      if (!isNews) return { state, effects: [] };
      if (month + 1 < months) return ask(month + 1, 1);
      return { state: { ...state, isAnswered: true }, effects: [cancelTimer('again')] };
    },
  };
};

const bank = (condition: Condition): Program<Bank, Message> => ({
  init: () => ({ books: [], paid: [], forgotten: null }),
  step(state, input) {
    if (input.kind === 'start') {
      const books = (input.disk['books'] as Bank['books'] | undefined) ?? [];
      return { state: { ...state, books }, effects: [] };
    }
    if (input.kind !== 'message' || input.message.kind !== 'pay') return { state, effects: [] };
    const { id, euros } = input.message;
    const done = send(input.from, { kind: 'done', id } satisfies Message);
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

export const paysAlways: Condition = () => false;
export const paysOnce: Condition = ({ id }, paid) => paid.includes(id);
