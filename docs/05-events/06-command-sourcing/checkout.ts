import type { RuleVersions } from '#course/events';
import { formatCents } from '#course/shop';

export interface Order {
  /** Chosen by the client. It stands for a UUID. */
  readonly id: string;
  readonly customer: string;
  readonly cents: number;
  /** The tax rate in percent, if it was recorded with the command. */
  readonly rate?: number;
}

/** An external service. Its rate changes over time. */
export const tax = { rate: 19 };

type Totals = Readonly<Record<string, number>>;

export const rules: RuleVersions<Totals, Order, Order> = [
  {
    initialState: () => ({}),
    execute(totals, { id, customer, cents, rate = tax.rate }) {
      const total = cents + Math.round((cents * rate) / 100);
      const state = { ...totals, [customer]: total };
      return { kind: 'done', state, effects: [{ id, customer, cents: total }] };
    },
  },
];

/** Also external. It ignores duplicate idempotency keys until they expire. */
const seenKeys = new Set<string>();
export const bank = {
  charge({ customer, cents }: Order, key: string): void {
    const isDuplicate = seenKeys.has(key);
    seenKeys.add(key);
    const result = isDuplicate ? 'duplicate, ignored' : formatCents(cents);
    console.log(`  charge ${key}, ${customer}: ${result}`);
  },
  expireKeys: () => seenKeys.clear(),
};
