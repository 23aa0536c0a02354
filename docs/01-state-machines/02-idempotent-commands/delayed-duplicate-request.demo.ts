import { bandsFrom, eventsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import { weekdayFormatter } from '../../../src/figures/demos/describe-run.ts';
import precomputed from './delayed-duplicate-request.demo.json' with { type: 'json' };

const days = ['Monday', 'Tuesday', 'Wednesday'];
/** In days. */
const time = [-0.1, 2.95] as const;
const amount = 50;

/** The bank records the payments that it has made, but not the ones that it has rejected. */
export default {
  title: 'A delayed copy of a rejected payment',
  description:
    'Ana’s phone sends the same €50 payment to Ben twice, with ID 7. The bank, which remembers the IDs that it has paid, rejects the first copy for lack of funds, so she pays him in cash. The second copy is delayed.',
  time,
  timeOf: weekdayFormatter(days),
  fault: {
    label: 'Second copy arrives',
    instruction: 'Drag the handle to find an arrival time at which Ben is paid only once.',
    sign: 'request',
    on: 'Payment 7',
    start: 1.75,
    from: 0.75,
    to: 2.25,
    step: 0.25,
  },
  seedVariation: 'In those runs, Ana’s salary arrives between Monday afternoon and Wednesday morning.',
  precomputed,
  play({ at, seed }) {
    const salary = seed === 0 ? 1.1 : 0.62 + seededRandom(seed).integer(7) * 0.3;
    const history = runBank([
      { at: 0.3, isSalary: false },
      { at: salary, isSalary: true },
      { at, isSalary: false },
    ]);
    const isPaidTwice = history.at(-1)!.isPaid;
    return {
      isBroken: isPaidTwice,
      headline: isPaidTwice ? 'Ben is paid twice.' : 'Ben is paid once.',
      why: isPaidTwice
        ? 'The bank didn’t record that it had rejected payment 7, so it treated the second copy as new. By then, Ana’s salary had arrived.'
        : 'The second copy arrived before Ana’s salary, so the bank rejected it again.',
      draw: () => lanesOf(history),
    };
  },
} satisfies Demo;

interface Arrival {
  readonly at: Time;
  /** False for a copy of the payment to Ben. */
  readonly isSalary: boolean;
}

/** The bank's response to an input, and its state afterward. */
interface BankStep {
  readonly at: Time;
  readonly label: string;
  readonly balance: number;
  readonly isPaid: boolean;
}

/** Runs the handler that the lesson shows, with payment 7. */
function runBank(arrivals: readonly Arrival[]): readonly BankStep[] {
  const paid: number[] = [];
  let balance = 30;
  function receive(id: number): string {
    if (paid.includes(id)) return 'paid';
    if (amount > balance) return 'rejected';
    balance -= amount;
    paid.push(id);
    return 'paid';
  }
  return arrivals
    .toSorted((one, other) => one.at - other.at)
    .map(({ at, isSalary }) => {
      if (isSalary) balance += 100;
      const label = isSalary ? 'salary' : receive(7);
      return { at, label, balance, isPaid: paid.includes(7) };
    });
}

function lanesOf(history: readonly BankStep[]): Lanes {
  const states = (first: string, cellOf: (step: BankStep) => LaneChange[1]) =>
    bandsFrom(time, [[time[0], first], ...history.map((step): LaneChange => [step.at, cellOf(step)])]);
  const copies = history.filter(({ label }) => label !== 'salary');
  return {
    messages: [],
    lanes: [
      {
        name: 'Payment 7',
        moments: [{ at: history.find(({ label }) => label === 'salary')!.at, words: 'salary arrives' }],
        bands: eventsFrom(
          time,
          copies.map(({ at, label }, index) => [at, `${index === 0 ? 'first' : 'second'} copy: ${label}`]),
        ),
      },
      { name: 'Ana’s balance', bands: states('€30', ({ balance }) => `€${balance}`) },
      { name: 'IDs that the bank remembers', bands: states('none', ({ isPaid }) => (isPaid ? '7' : 'none')) },
      {
        name: 'Ben has received',
        bands: states('€0', ({ isPaid }) => (isPaid ? { words: '€100', tone: 'wrong' } : '€50 in cash')),
      },
    ],
  };
}
