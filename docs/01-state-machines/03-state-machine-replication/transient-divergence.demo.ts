import type { LaneStateBand, Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './transient-divergence.demo.json' with { type: 'json' };

type Table = Readonly<Record<string, Readonly<Record<string, string>>>>;

const tableA: Table = { ordered: { pay: 'paid' }, paid: { pack: 'packed' }, packed: { ship: 'shipped' } };
/** Replica B missed an update, and still allows packing an unpaid order. */
const tableB: Table = { ...tableA, ordered: { pay: 'paid', pack: 'packed' } };

/** In hours. */
const startAt = 7;
const midnight = 24;
const end = 28;

/** Two replicas that differ in one transition, and are compared only once a day. */
export default {
  title: 'Two replicas, compared only at midnight',
  description:
    'Two replicas track Bob’s order for a lamp. It must go from ordered to paid to packed to shipped, and a command that comes out of turn is rejected. Replica B has a bug: it also lets an unpaid order be packed. A check compares their states at midnight.',
  time: [startAt, end],
  timeOf: (at) => `${Math.floor(at) % 24}:${at % 1 === 0 ? '00' : '30'}`,
  prediction: {
    id: 'when-different',
    question:
      'Both replicas start at “ordered” and receive the commands pack, pay, pack, ship. After which commands are they in different states?',
    at: startAt + 1,
    answers: [
      {
        id: 'after-the-first',
        answer: 'Only after the first',
        reason: 'They still differ after “pay”: A moves to paid, while B rejects it and stays at packed.',
      },
      {
        id: 'after-the-first-two',
        answer: 'After the first two',
        reason:
          'The third command, “pack”, moves A to the packed state. B is already in that state, so they match again.',
        isRight: true,
      },
      {
        id: 'after-the-first-three',
        answer: 'After the first three',
        reason: 'The third command moves A to the packed state, and B is already in that state.',
      },
      {
        id: 'after-all-four',
        answer: 'After all four',
        reason: 'B gets ahead, but it rejects the next two commands, so A catches up.',
      },
      {
        id: 'after-none-the-check-found-nothing',
        answer: 'After none, or the midnight check would have noticed',
        reason: 'The check only sees the final states, and the replicas differed earlier in the day.',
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
    const history: StateAfterCommand[] = [{ at: startAt, name: '', stateA, stateB }];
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
              headline: 'The lamp is shipped, and Bob is refunded.',
              why: 'Replica B rejected Bob’s payment. By midnight the replicas agree again, so the check finds nothing.',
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
  const states = (stateIn: (history: StateAfterCommand) => string): readonly LaneStateBand[] => {
    const changes = history.filter(
      (each, index) => index === 0 || stateIn(each) !== stateIn(history[index - 1]!),
    );
    return changes.map((each, index) => ({
      from: each.at,
      to: changes[index + 1]?.at ?? end,
      words: stateIn(each),
    }));
  };
  const commands = history.slice(1).map(({ at, name }, index): LaneStateBand => ({
    from: at,
    to: history[index + 2]?.at ?? at + 3,
    words: name,
  }));
  const check: LaneStateBand = isStopped
    ? { from: history.at(-1)!.at, to: end, words: 'diverged: halt', tone: 'good' }
    : { from: midnight, to: end, words: 'equal' };
  return {
    messages: [],
    lanes: [
      { name: 'Commands', bands: commands },
      { name: 'Replica A', bands: states(({ stateA }) => stateA) },
      { name: 'Replica B', bands: states(({ stateB }) => stateB) },
      { name: 'Check', bands: [check] },
    ],
  };
}
