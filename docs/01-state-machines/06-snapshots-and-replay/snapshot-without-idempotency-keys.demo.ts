import { bandsFrom, eventsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { weekdayFormatter } from '../../../src/figures/demos/describe-run.ts';
import precomputed from './snapshot-without-idempotency-keys.demo.json' with { type: 'json' };

const days = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday'];
/** In days. */
const time = [-0.1, 4.95] as const;

interface Payment {
  readonly at: Time;
  readonly id: number;
  readonly euros: number;
}

const billId = 2;
/** Ana's commands, without the retry of the second one. */
const weekPayments: readonly Payment[] = [
  { at: -0.1, id: 1, euros: 100 },
  { at: 0.6, id: billId, euros: -30 },
  { at: 1.4, id: 3, euros: 20 },
  { at: 2.4, id: 4, euros: -10 },
];

/** A snapshot that contains the balance, but not the idempotency keys. */
export default {
  title: 'Restarting from a snapshot that holds only the balance',
  description:
    'Three replicas keep Ana’s balance, and ignore any payment whose ID they’ve already seen. She pays a €30 bill on Monday, and her phone retries on Thursday. Replica 3 restarts from a snapshot once during the week.',
  time,
  timeOf: weekdayFormatter(days.map((day) => day.slice(0, 3))),
  fault: {
    label: 'Replica 3 restarts',
    instruction: 'Drag the handle to find a restart time at which the €30 is paid only once.',
    sign: 'event',
    on: 'Replica 3',
    start: 1.75,
    from: 0.5,
    to: 4.25,
    step: 0.25,
  },
  seedVariation:
    'In those runs, Ana pays on Monday morning or afternoon, and the retry arrives on any weekday.',
  precomputed,
  play({ at, isFixed, seed }) {
    const random = seededRandom(seed);
    const retryAt = seed === 0 ? 3.4 : 0.9 + random.integer(5) * 0.9;
    const bill = { ...weekPayments[1]!, ...(seed > 0 && random.chance(0.5) && { at: 0.35 }) };
    const payments = [...weekPayments.with(1, bill), { ...bill, at: retryAt }].toSorted(
      (one, other) => one.at - other.at,
    );
    // BEGIN DISPLAYED CODE
    function restore(snapshot: Ledger) {
      const ledger = new Ledger();
      ledger.balance = snapshot.balance;
      if (isFixed) ledger.seen = snapshot.seen;
      return ledger;
    }
    // END DISPLAYED CODE
    const expected = statesOf(payments);
    const restarted = statesOf(payments, at, restore);
    const isPaidTwice = restarted.at(-1)!.balance !== expected.at(-1)!.balance;
    const day = days[Math.floor(retryAt)];
    return {
      isBroken: isPaidTwice,
      headline: isPaidTwice ? 'Replica 3 pays Monday’s bill again.' : 'The bill is paid once.',
      why: isPaidTwice
        ? `The snapshot didn’t contain the IDs, so the restart erased the bill’s ID. Replica 3 took the retry on ${day} for a new payment.`
        : isFixed
          ? 'The snapshot contains the IDs, so replica 3 still recognizes the retry.'
          : at < bill.at
            ? 'Replica 3 restarted before the payment, so it didn’t lose that payment’s ID.'
            : 'Replica 3 lost the payment’s ID, but only after the retry had arrived.',
      draw: () => lanesOf(payments, expected, restarted),
    };
  },
} satisfies Demo;

/** The logic of the lesson's ledger.ts. */
class Ledger {
  balance = 0;
  seen = new Set<number>();

  apply({ id, euros }: Payment): void {
    if (this.seen.has(id)) return;
    this.seen.add(id);
    this.balance += euros;
  }
}

interface LedgerState {
  readonly at: Time;
  readonly balance: number;
  readonly remembersBill: boolean;
}

/** The state after each payment, and after the restart. */
function statesOf(
  payments: readonly Payment[],
  restart: Time = Infinity,
  restore = (saved: Ledger) => saved,
): readonly LedgerState[] {
  let ledger = new Ledger();
  return [...payments, { at: restart }]
    .toSorted((one, other) => one.at - other.at)
    .map((input) => {
      if ('id' in input) ledger.apply(input);
      else ledger = restore(ledger);
      return { at: input.at, balance: ledger.balance, remembersBill: ledger.seen.has(billId) };
    });
}

function lanesOf(
  payments: readonly Payment[],
  expected: readonly LedgerState[],
  restarted: readonly LedgerState[],
): Lanes {
  const paidAt = payments.find(({ id }) => id === billId)!.at;
  const commands = payments.slice(1).map(({ at, id, euros }): LaneChange => {
    const amount = `${euros > 0 ? '+' : '−'}€${Math.abs(euros)}`;
    return [at, id === billId ? `${at === paidAt ? 'bill' : 'retry'}: ${amount}` : amount];
  });
  const balances = (states: readonly LedgerState[]) =>
    states.map(({ at, balance }): LaneChange => {
      const isWrong = balance !== expected.findLast((state) => state.at <= at)!.balance;
      return [at, { words: `€${balance}`, tone: isWrong ? 'wrong' : undefined }];
    });
  const memory = restarted
    .filter(({ at }) => at >= paidAt)
    .map(({ at, remembersBill }): LaneChange => [
      at,
      remembersBill ? 'yes' : { words: 'no', tone: 'filled' },
    ]);
  return {
    messages: [],
    lanes: [
      { name: 'Commands', bands: eventsFrom(time, commands) },
      { name: 'Replicas 1 and 2', bands: bandsFrom(time, balances(expected)) },
      { name: 'Replica 3', bands: bandsFrom(time, balances(restarted)) },
      { name: 'Replica 3 remembers the bill’s ID', bands: bandsFrom(time, memory) },
    ],
  };
}
