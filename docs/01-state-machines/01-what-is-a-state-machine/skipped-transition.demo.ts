import type { Demo } from '../../../src/figures/demos/demo.ts';
import { bandsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import { apply, type Command } from './account.ts';
import precomputed from './skipped-transition.demo.json' with { type: 'json' };

/** The same as in the lesson's example. */
const commands: readonly Command[] = [
  { kind: 'deposit', cents: 10_000 },
  { kind: 'withdraw', cents: 3_000 },
  { kind: 'deposit', cents: 500 },
  { kind: 'withdraw', cents: 2_000 },
  { kind: 'deposit', cents: 1_200 },
  { kind: 'withdraw', cents: 700 },
];

/** The time axis counts commands. Command 1 lasts from 0.5 to 1.5. */
const time = [0.5, commands.length + 1.1] as const;

const euros = (cents: number) => `${cents < 0 ? '−' : ''}€${Math.abs(cents) / 100}`;

function balancesAfterEachCommand(skipped?: Command): readonly number[] {
  let balance = 0;
  return commands.map((command) => (balance = command === skipped ? balance : apply(balance, command)));
}

const laneOf = (name: string, cells: readonly LaneChange[1][]) => ({
  name,
  bands: bandsFrom(
    time,
    [...cells, undefined].map((cell, index) => [index + 0.5, cell]),
  ),
});

/** Two machines receive the same commands, and the reader chooses which one the faulty machine skips. */
export default {
  title: 'One skipped transition',
  description: 'Two machines receive the same deposits and withdrawals, and each keeps its own balance.',
  time,
  timeOf: (at) => (at > commands.length ? 'end' : `command ${Math.round(at)}`),
  fault: {
    label: 'Skipped command',
    instruction: 'Drag the handle to another command, or past the last one.',
    sign: 'event',
    on: 'Faulty machine',
    start: 5,
    from: 1,
    to: commands.length + 1,
    step: 1,
  },
  precomputed,
  play({ at }) {
    const skipped = commands[at - 1];
    const [correct, faulty] = [balancesAfterEachCommand(), balancesAfterEachCommand(skipped)];
    const [expected, actual] = [euros(correct.at(-1)!), euros(faulty.at(-1)!)];
    const isBroken = actual !== expected;
    return {
      isBroken,
      headline: isBroken
        ? `The machines diverge: one ends at ${expected}, the other at ${actual}.`
        : `Both machines end at ${expected}.`,
      why: skipped
        ? `The faulty machine skips the ${skipped.kind === 'deposit' ? 'deposit' : 'withdrawal'} of ${euros(skipped.cents)}, so its balance is wrong from then on.`
        : 'Nothing is skipped. The same commands in the same order produce the same balances.',
      draw: () => ({
        messages: [],
        lanes: [
          laneOf(
            'Commands',
            commands.map(({ kind, cents }) => ({
              words: `${kind === 'deposit' ? '+' : '−'}${euros(cents)}`,
              tone: 'filled',
            })),
          ),
          laneOf('Correct machine', correct.map(euros)),
          laneOf(
            'Faulty machine',
            faulty.map((cents, index) => ({
              words: euros(cents),
              tone: cents === correct[index] ? undefined : 'wrong',
            })),
          ),
        ],
      }),
    };
  },
} satisfies Demo;
