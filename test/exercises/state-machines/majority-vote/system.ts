import { vote, type StateMachine, type VoteDecision } from '#course/state-machines';
import type { System } from '#course/sim';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { learnerVote, type PlainBalances } from '#systems/harness/state-machines/learner-vote';
import { votingSystem, type VoterNodeState } from '#systems/harness/state-machines/voting-system';
import { deepEqual } from '../../../../src/lib/data/deep-equal.ts';

/** A command is an account and an amount to add: `ana -200`. */
const bank: StateMachine<PlainBalances, string, number> = {
  initial: {},
  apply(balances, command) {
    const [account = '', cents] = command.split(' ');
    const balance = (balances[account] ?? 0) + Number(cents);
    return { state: { ...balances, [account]: balance }, output: balance };
  },
};

const replicas = ['r1', 'r2', 'r3', 'r4', 'r5'];

export const system: ExerciseSystem = {
  about: 'Five replicas of a bank report their states, and your voter compares them.',
  scenario: `seed 1
at 10ms client Ana sends ana 500 to sequencer
at 110ms client Bob sends bob 300 to sequencer
at 210ms client Ana sends ana -200 to sequencer
at 310ms client Bob sends bob -100 to sequencer
at 410ms client Ana sends ana 50 to sequencer
at 510ms client Bob sends bob 20 to sequencer
until 1500ms`,
  faults: [
    { name: 'Flip a bit in the memory of r2', lines: 'at 160ms fire bit-flip of r2', on: true },
    { name: 'Pause r5 for a while', lines: 'at 190ms pause r5\nat 480ms resume r5', on: true },
    { name: 'Flip another bit in the memory of r4', lines: 'at 260ms fire bit-flip of r4' },
    { name: 'Flip a third bit in the memory of r1', lines: 'at 360ms fire bit-flip of r1' },
  ],
  build(own, onFallback) {
    const system = votingSystem<PlainBalances>({
      replicas,
      machineOf: () => bank,
      vote: learnerVote(own, onFallback),
      flip: (balances, replica) => ({ ...balances, ana: (balances['ana'] ?? 0) + 2 ** replica }),
    });
    return {
      ...system,
      always(world) {
        const { reports, decision } = world.state('voter') as VoterNodeState<PlainBalances>;
        return decision === null ? undefined : describeDifference(decision, vote(reports));
      },
    } satisfies System;
  },
};

/** Describes the first difference between the solution's decision and the reference's. */
function describeDifference(
  own: VoteDecision<PlainBalances>,
  expected: VoteDecision<PlainBalances>,
): string | undefined {
  if (expected.outcome === 'no-majority') {
    if (own.outcome === 'majority')
      return `The voter agreed on a state after entry ${own.position}, which only a minority of the replicas reports.`;
  } else {
    const { position, state } = expected;
    if (own.outcome !== 'majority')
      return `The voter cannot decide, although a majority reports the same state after entry ${position}.`;
    if (own.position !== position || !deepEqual(own.state, state))
      return `The voter chose a state after entry ${own.position}, but the majority reports another one after entry ${position}.`;
    const falselyFlagged = own.suspects.find((replica) => !expected.suspects.includes(replica));
    if (falselyFlagged !== undefined)
      return `The voter flags r${falselyFlagged} as faulty, but its state is correct.`;
    const missed = expected.suspects.find((replica) => !own.suspects.includes(replica));
    if (missed !== undefined) return `The voter doesn’t flag r${missed} as faulty, but its state is wrong.`;
  }
  const late = expected.lagging.find((replica) => !own.lagging.includes(replica));
  if (late !== undefined) return `The voter doesn’t report that r${late} is behind.`;
  const onTime = own.lagging.find((replica) => !expected.lagging.includes(replica));
  return onTime === undefined ? undefined : `The voter reports that r${onTime} is behind, but it isn’t.`;
}
