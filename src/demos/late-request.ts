import type { Band, Lanes } from '../figures/lanes/lanes.ts';
import { seededRandom } from '../sim/random.ts';
import type { Time } from '../sim/time.ts';
import type { Demo } from './demo.ts';
import { inDays } from './describe.ts';
import made from './late-request.json' with { type: 'json' };

const days = ['Monday', 'Tuesday', 'Wednesday'];
/** In days. */
const [begins, end] = [-0.1, 2.85];
const debt = 50;

/** The bank records the payments that it has made, but not the ones that it has rejected. */
export default {
  title: 'A delayed copy of a rejected payment',
  story:
    'Ana’s phone sends the same €50 payment to Ben twice, with ID 7. The bank, which remembers the IDs that it has paid, rejects the first copy for lack of funds, so she pays him in cash. The second copy is delayed.',
  time: [begins, end],
  timeOf: inDays(days),
  move: {
    label: 'Second copy arrives',
    drag: 'Drag the handle to find an arrival time at which Ben is paid only once.',
    sign: 'ask',
    on: 'Bank receives',
    start: 1.75,
    from: 0.75,
    to: 2.5,
    step: 0.25,
  },
  nights: 'In those runs, Ana’s salary arrives between Monday afternoon and Wednesday morning.',
  made,
  play({ at, night }) {
    const salary = night === 0 ? 1.4 : 0.62 + seededRandom(night).integer(6) * 0.3;
    const seen = follow([
      { at: 0.3, isSalary: false },
      { at: salary, isSalary: true },
      { at, isSalary: false },
    ]);
    const isTwice = seen.at(-1)!.isPaid;
    return {
      isBroken: isTwice,
      headline: isTwice ? 'Ben is paid twice.' : 'Ben is paid once.',
      why: isTwice
        ? 'The bank has no record of rejecting payment 7, and after the salary there’s enough money.'
        : 'The second copy arrived before Ana’s salary, so the bank rejected it again.',
      draw: () => lanesOf(seen),
    };
  },
} satisfies Demo;

interface Arrival {
  readonly at: Time;
  /** False for a copy of the payment to Ben. */
  readonly isSalary: boolean;
}

/** The bank's response to an input, and its state afterward. */
interface Seen {
  readonly at: Time;
  readonly says: string;
  readonly balance: number;
  readonly isPaid: boolean;
}

/** Runs the handler that the lesson shows, with payment 7. */
function follow(arrivals: readonly Arrival[]): readonly Seen[] {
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

function lanesOf(seen: readonly Seen[]): Lanes {
  const all: readonly Seen[] = [{ at: begins, says: '', balance: 30, isPaid: false }, ...seen];
  /** One band for each change of the value. */
  const bands = (bandOf: (seen: Seen) => Pick<Band, 'words' | 'hue'>): readonly Band[] =>
    all
      .filter((each, nth) => nth === 0 || bandOf(each).words !== bandOf(all[nth - 1]!).words)
      .map((each, nth, changes) => ({
        from: each.at,
        to: changes[nth + 1]?.at ?? end,
        ...bandOf(each),
      }));
  const inputs = seen.map((each, nth) => ({ ...each, from: each.at, to: seen[nth + 1]?.at ?? end }));
  return {
    messages: [],
    lanes: [
      {
        name: 'Bank receives',
        holds: inputs.map(({ from, to, says }): Band => ({
          from,
          to,
          ...(says === 'salary' ? { words: 'salary', hue: 'soft' } : { words: 'payment 7', hue: 3 }),
        })),
      },
      {
        name: 'Bank responds',
        holds: inputs
          .filter(({ says }) => says !== 'salary')
          .map(({ from, to, says }): Band => ({ from, to, words: says, hue: says === 'Done' ? 'wrong' : 3 })),
      },
      { name: 'Ana’s balance', holds: bands(({ balance }) => ({ words: `€${balance}`, hue: 1 })) },
      {
        name: 'Paid IDs',
        holds: bands(({ isPaid }) => ({ words: isPaid ? '7' : 'none', hue: isPaid ? 2 : 'soft' })),
      },
      {
        name: 'Paid to Ben',
        holds: bands(({ at, isPaid }) =>
          at === begins
            ? { words: '€0', hue: 'soft' }
            : { words: isPaid ? '€100 in total' : '€50 cash', hue: isPaid ? 'wrong' : 'good' },
        ),
      },
    ],
  };
}
