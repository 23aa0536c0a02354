import { apply, type Account, type Command } from '#solution/state-machines/bank-account';
import { run, vote, type StateMachine } from '#course/state-machines';
import type { ReplicaState } from '#course/ordering';
import type { System } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { votingSystem } from '#systems/harness/state-machines/voting-system';

const reference = { apply };

const machineWith = ({ apply }: typeof reference): StateMachine<Account, string, string> => ({
  initial: { status: 'new', balance: 0 },
  apply(before, text) {
    const [kind, cents] = text.split(' ');
    const command = (cents === undefined ? { kind } : { kind, cents: Number(cents) }) as Command;
    const { account, outcome } = apply(before, command);
    return { state: account, output: outcome };
  },
});

export const system: ExerciseSystem = {
  about: 'Replica r1 runs your account and two others run the reference. A voter compares their states.',
  scenario: `seed 1
at 10ms client Ana sends deposit 100 to sequencer
at 25ms client Ana sends withdraw 100 to sequencer
at 40ms client Ana sends close to sequencer
at 70ms client Ana sends open to sequencer
at 130ms client Ana sends deposit 500 to sequencer
at 190ms client Ana sends withdraw 900 to sequencer
at 250ms client Ana sends deposit 0.5 to sequencer
at 370ms client Ana sends close to sequencer
at 430ms client Ana sends withdraw 0 to sequencer
at 490ms client Ana sends deposit 3000000000 to sequencer
at 550ms client Ana sends withdraw 3000000500 to sequencer
at 610ms client Ana sends close to sequencer
at 670ms client Ana sends open to sequencer
until 1500ms`,
  faults: [
    { name: 'Flip a bit in the memory of r3', lines: 'at 160ms fire bit-flip of r3', on: true },
    { name: 'Restart r1 with empty memory', lines: 'at 400ms crash r1\nat 500ms restart r1' },
    { name: 'Drop one message in five', lines: 'at 0ms loss 20%\nat 1s loss 0%' },
  ],
  build(own, onFallback) {
    const yours = machineWith(withReferenceFallback(own, reference, onFallback));
    const referenceMachine = machineWith(reference);
    const system = votingSystem<Account>({
      replicas: ['r1', 'r2', 'r3'],
      machineOf: (node) => (node === 'r1' ? yours : referenceMachine),
      vote,
      flip: (account) => (account.status === 'open' ? { ...account, balance: account.balance + 8 } : account),
    });
    return {
      ...system,
      always(world) {
        const { applied, machine } = world.state('r1') as ReplicaState<Account, string>;
        const expected = run(
          referenceMachine,
          applied.map(({ command }) => command),
        );
        // The task allows any reason that applies, so two different rejections aren't a violation.
        const at = expected.findIndex(
          ({ output }, index) => (output === 'done') !== (applied[index]!.output === 'done'),
        );
        if (at >= 0)
          return `For “${applied[at]!.command}”, r1 (your code) returned “${applied[at]!.output}”, but the other replicas returned “${expected[at]!.output}”.`;
        const account = expected.at(-1)?.state ?? referenceMachine.initial;
        if (formatAccount(machine) === formatAccount(account)) return undefined;
        return `After “${applied.at(-1)!.command}”, r1’s account is “${formatAccount(machine)}”, but the other replicas have “${formatAccount(account)}”.`;
      },
    } satisfies System;
  },
};

/** `open 500` */
const formatAccount = ({ status, balance }: Account): string => `${status} ${balance}`;
