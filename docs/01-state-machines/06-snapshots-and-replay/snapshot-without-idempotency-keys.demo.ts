import type { LaneStateBand, Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import { weekdayFormatter } from '../../../src/demos/describe-run.ts';
import precomputed from './snapshot-without-idempotency-keys.demo.json' with { type: 'json' };

const days = ['Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday'];
/** In days. */
const [startAt, end] = [-0.1, 4.85];

interface Payment {
  readonly at: Time;
  readonly id: number;
  readonly euros: number;
}

/** Ana's commands, without the retry of the second one. */
const week: readonly Payment[] = [
  { at: 0.1, id: 1, euros: 100 },
  { at: 0.6, id: 2, euros: -30 },
  { at: 1.4, id: 3, euros: 20 },
  { at: 2.4, id: 4, euros: -10 },
  { at: 4.4, id: 5, euros: 5 },
];

/** A snapshot that contains the balance, but not the idempotency keys. */
export default {
  title: 'Restarting from a snapshot that holds only the balance',
  description:
    'Three replicas keep Ana’s balance, and ignore any payment whose ID they’ve already seen. She pays €30 on Monday, and her phone retries on Thursday. Replica 3 restarts from a snapshot once during the week.',
  legend: { off: 'restarting' },
  time: [startAt, end],
  timeOf: weekdayFormatter(days),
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
    const bill = { ...week[1]!, ...(seed > 0 && random.chance(0.5) && { at: 0.35 }) };
    const payments = [...week.with(1, bill), { ...bill, at: retryAt }].toSorted(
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
    const expected = balancesOf(payments);
    const restarted = balancesOf(payments, at, restore);
    const isTwice = restarted.at(-1) !== expected.at(-1);
    const day = days[Math.floor(retryAt)];
    return {
      isBroken: isTwice,
      headline: isTwice ? 'Replica 3 pays Monday’s bill again.' : 'The bill is paid once.',
      why: isTwice
        ? `The snapshot didn’t contain the IDs. Replica 3 agreed with the others until the retry on ${day}, which it took for a new payment.`
        : isFixed
          ? 'The snapshot contains the IDs, so replica 3 still recognizes the retry.'
          : at < bill.at
            ? 'Replica 3 restarted before the payment, so it didn’t lose that payment’s ID.'
            : 'Replica 3 lost the payment’s ID, but only after the retry had arrived.',
      draw: () => lanesOf(payments, [expected, expected, restarted], at),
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

/** The balance after each payment. */
function balancesOf(
  payments: readonly Payment[],
  restart: Time = Infinity,
  restore = (saved: Ledger) => saved,
): readonly number[] {
  let ledger = new Ledger();
  return payments.map((payment, index) => {
    if (restart < payment.at && restart > (payments[index - 1]?.at ?? 0)) ledger = restore(ledger);
    ledger.apply(payment);
    return ledger.balance;
  });
}

function lanesOf(
  payments: readonly Payment[],
  replicas: readonly (readonly number[])[],
  restart: Time,
): Lanes {
  const bands = (bandOf: (index: number) => Pick<LaneStateBand, 'words' | 'tone'>) =>
    payments.map(({ at }, index): LaneStateBand => ({
      from: at,
      to: payments[index + 1]?.at ?? end,
      ...bandOf(index),
    }));
  const expected = replicas[0]!;
  const off = [[restart, restart + 0.1]] as const;
  return {
    messages: [],
    lanes: [
      {
        name: 'Commands',
        bands: bands((index) => {
          const { id, euros } = payments[index]!;
          const amount = euros > 0 ? `+${euros}` : `−${-euros}`;
          const isRetry = payments.findIndex((payment) => payment.id === id) < index;
          return { words: isRetry ? `${amount} retry` : amount, tone: id === 2 ? 'filled' : undefined };
        }),
      },
      ...replicas.map((balances, index) => ({
        name: `Replica ${index + 1}`,
        ...(index === 2 && { downtime: off }),
        bands: bands((index) => ({
          words: `€${balances[index]}`,
          tone: balances[index] === expected[index] ? undefined : 'wrong',
        })),
      })),
    ],
  };
}
