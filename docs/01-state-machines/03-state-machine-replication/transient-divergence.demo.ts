import { bandsFrom, eventsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './transient-divergence.demo.json' with { type: 'json' };

type Table = Readonly<Record<string, Readonly<Record<string, string>>>>;

const tableA: Table = { ordered: { pay: 'paid' }, paid: { pack: 'packed' }, packed: { ship: 'shipped' } };
/** Replica B missed an update, and still allows packing an unpaid order. */
const tableB: Table = { ...tableA, ordered: { pay: 'paid', pack: 'packed' } };

/** In hours. */
const time = [7, 25] as const;
const midnight = 24;

/** Two replicas that differ in one transition, and are compared only once a day. */
export default {
  title: 'Two replicas, compared only at midnight',
  description:
    'Two replicas track Bob’s order for a lamp. It must go from ordered to paid to packed to shipped, and a command that comes out of turn is rejected. Replica B has a bug: it also lets an unpaid order be packed. A check compares their states at midnight.',
  time,
  timeOf: (at) => `${Math.floor(at) % 24}:${at % 1 === 0 ? '00' : '30'}`,
  prediction: {
    id: 'when-equal-again',
    question:
      'Only replica B accepted the early “pack”, so the replicas differ. Next come Bob’s payment, another “pack”, and “ship”. When are they in the same state again?',
    at: 13,
    answers: [
      {
        id: 'after-pay',
        answer: 'After “pay”',
        reason: 'They still differ: A moves to paid, while B rejects the payment and stays at packed.',
      },
      {
        id: 'after-pack',
        answer: 'After the second “pack”',
        reason: 'It moves A to packed. B is already in that state, so they match again.',
        isRight: true,
      },
      {
        id: 'never',
        answer: 'Never, so the midnight check finds the bug',
        reason: 'B got ahead, but it rejects the next two commands, so A catches up.',
      },
    ],
  },
  fault: {
    label: 'Bob pays',
    instruction: 'Drag the handle to find a time at which both replicas accept Bob’s payment.',
    sign: 'event',
    on: 'Commands',
    start: 13,
    from: 8,
    to: 15,
    step: 1,
  },
  seedVariation: 'In those runs, the first “pack” arrives between 7:30 and 13:30.',
  precomputed,
  play({ at, isFixed, seed }) {
    const packAt = seed === 0 ? 10.5 : 7.5 + seededRandom(seed).integer(7);
    const commands = [
      { name: 'pay', at },
      { name: 'pack', at: packAt },
      { name: 'pack', at: 16 },
      { name: 'ship', at: 19 },
    ].toSorted((one, other) => one.at - other.at);
    let [stateA, stateB, isStopped] = ['ordered', 'ordered', false];
    const halt = () => (isStopped = true);
    // BEGIN DISPLAYED CODE
    function apply(command: string) {
      stateA = tableA[stateA]?.[command] ?? stateA;
      stateB = tableB[stateB]?.[command] ?? stateB;
      if (isFixed && stateA !== stateB) halt();
    }
    // END DISPLAYED CODE
    const history: StateAfterCommand[] = [{ at: time[0], name: '', stateA, stateB }];
    for (const { name, at } of commands) {
      if (isStopped) break;
      apply(name);
      history.push({ at, name, stateA, stateB });
    }
    const isPaid = history.some(({ stateB }) => stateB === 'paid');
    const { name } = history.at(-1)!;
    return {
      isBroken: stateB === 'shipped' && !isPaid,
      ...(isStopped
        ? {
            headline: 'The check halts the order at the first difference.',
            why: `After “${name}”, replica A is at “${stateA}” and replica B is at “${stateB}”. That identifies the faulty transition before any harm is done.`,
          }
        : isPaid
          ? {
              headline: 'The lamp is paid for, packed and shipped.',
              why: 'Bob paid before the first “pack”, so B’s extra transition was never used.',
            }
          : {
              headline: 'The lamp is shipped without payment.',
              why: 'Replica B accepted “pack” before Bob paid, and so rejected his payment. The second “pack” made the replicas equal again, so the midnight check finds nothing.',
            }),
      draw: () => lanesOf(history, isStopped),
    };
  },
} satisfies Demo;

/** A command, and the state of the order on each replica after it. */
interface StateAfterCommand {
  readonly at: Time;
  readonly name: string;
  readonly stateA: string;
  readonly stateB: string;
}

function lanesOf(history: readonly StateAfterCommand[], isStopped: boolean): Lanes {
  const statesOfB = history.map(({ at, stateA, stateB }): LaneChange => [
    at,
    stateA === stateB ? stateB : { words: `${stateB} too early`, tone: 'wrong' },
  ]);
  const check = isStopped
    ? { at: history.at(-1)!.at, words: 'check halts' }
    : { at: midnight, words: 'midnight check: equal' };
  return {
    messages: [],
    lanes: [
      {
        name: 'Commands',
        moments: [check],
        bands: eventsFrom(
          time,
          history.map(({ at, name }) => [at, name]),
        ),
      },
      {
        name: 'Replica A',
        bands: bandsFrom(
          time,
          history.map(({ at, stateA }) => [at, stateA]),
        ),
      },
      { name: 'Replica B', bands: bandsFrom(time, statesOfB) },
    ],
  };
}
