import type { LaneStateBand, Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import { weekdayFormatter } from '../../../src/demos/describe-run.ts';
import precomputed from './delayed-duplicate-request.demo.json' with { type: 'json' };

const days = ['Monday', 'Tuesday', 'Wednesday'];
/** In days. */
const [startAt, end] = [-0.1, 2.85];
const debt = 50;

/** The bank records the payments that it has made, but not the ones that it has rejected. */
export default {
  title: 'A delayed copy of a rejected payment',
  description:
    'Ana’s phone sends the same €50 payment to Ben twice, with ID 7. The bank, which remembers the IDs that it has paid, rejects the first copy for lack of funds, so she pays him in cash. The second copy is delayed.',
  time: [startAt, end],
  timeOf: weekdayFormatter(days),
  fault: {
    label: 'Second copy arrives',
    instruction: 'Drag the handle to find an arrival time at which Ben is paid only once.',
    sign: 'request',
    on: 'Bank receives',
    start: 1.75,
    from: 0.75,
    to: 2.5,
    step: 0.25,
  },
  seedVariation: 'In those runs, Ana’s salary arrives between Monday afternoon and Wednesday morning.',
  precomputed,
  play({ at, seed }) {
    const salary = seed === 0 ? 1.4 : 0.62 + seededRandom(seed).integer(6) * 0.3;
    const history = runBank([
      { at: 0.3, isSalary: false },
      { at: salary, isSalary: true },
      { at, isSalary: false },
    ]);
    const isTwice = history.at(-1)!.isPaid;
    return {
      isBroken: isTwice,
      headline: isTwice ? 'Ben is paid twice.' : 'Ben is paid once.',
      why: isTwice
        ? 'The bank has no record of rejecting payment 7, and after the salary there’s enough money.'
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
  readonly says: string;
  readonly balance: number;
  readonly isPaid: boolean;
}

/** Runs the handler that the lesson shows, with payment 7. */
function runBank(arrivals: readonly Arrival[]): readonly BankStep[] {
  const paid: number[] = [];
  let balance = 30;
  function receive(id: number): string {
    if (paid.includes(id)) return 'Done';
    if (debt > balance) return 'No';
    balance -= debt;
    paid.push(id);
    return 'Done';
  }
  return arrivals
    .toSorted((one, other) => one.at - other.at)
    .map(({ at, isSalary }) => {
      if (isSalary) balance += 100;
      const says = isSalary ? 'salary' : receive(7);
      return { at, says, balance, isPaid: paid.includes(7) };
    });
}

function lanesOf(history: readonly BankStep[]): Lanes {
  const all: readonly BankStep[] = [{ at: startAt, says: '', balance: 30, isPaid: false }, ...history];
  /** One band for each change of the value. */
  const bands = (
    bandOf: (history: BankStep) => Pick<LaneStateBand, 'words' | 'tone'>,
  ): readonly LaneStateBand[] =>
    all
      .filter((each, index) => index === 0 || bandOf(each).words !== bandOf(all[index - 1]!).words)
      .map((each, index, changes) => ({ from: each.at, to: changes[index + 1]?.at ?? end, ...bandOf(each) }));
  const inputs = history.map((each, index) => ({
    ...each,
    from: each.at,
    to: history[index + 1]?.at ?? end,
  }));
  return {
    messages: [],
    lanes: [
      {
        name: 'Bank receives',
        bands: inputs.map(({ from, to, says }): LaneStateBand => ({
          from,
          to,
          ...(says === 'salary' ? { words: 'salary' } : { words: 'payment 7' }),
        })),
      },
      {
        name: 'Bank responds',
        bands: inputs
          .filter(({ says }) => says !== 'salary')
          .map(({ from, to, says }): LaneStateBand => ({
            from,
            to,
            words: says,
            tone: says === 'Done' ? 'wrong' : undefined,
          })),
      },
      { name: 'Ana’s balance', bands: bands(({ balance }) => ({ words: `€${balance}` })) },
      {
        name: 'Paid IDs',
        bands: bands(({ isPaid }) => ({ words: isPaid ? '7' : 'none', tone: isPaid ? 'filled' : undefined })),
      },
      {
        name: 'Paid to Ben',
        bands: bands(({ at, isPaid }) =>
          at === startAt
            ? { words: '€0' }
            : { words: isPaid ? '€100 in total' : '€50 cash', tone: isPaid ? 'wrong' : 'good' },
        ),
      },
    ],
  };
}
