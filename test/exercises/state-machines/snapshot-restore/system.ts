import { apply, type Command } from '#solution/state-machines/bank-account';
import {
  applyPayment,
  newLedger,
  restore,
  takeSnapshot,
  type Ledger,
} from '#solution/state-machines/snapshot-restore';
import { joinAt } from '#systems/ordering/sequenced/receiver';
import { run, type StateMachine } from '#course/state-machines';
import { sequencedReplica, sequencer, type ReplicaState } from '#course/ordering';
import { keptUnless, note, persist, send, type NodeId, type Program, type World } from '#course/sim';
import type { Sequencer } from '#solution/total-ordering/sequencer';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { learnerVote, type PlainBalances } from '#systems/harness/state-machines/learner-vote';
import { voterProgram, type VoterNodeState } from '#systems/harness/state-machines/voting-system';

const replicas = ['r1', 'r2', 'r3'];

/** A ledger as plain data, which the simulator requires. */
interface Saved {
  readonly position: number;
  readonly balances: readonly (readonly [string, number])[];
  readonly receipts: readonly (readonly [number, number])[];
  readonly nextReceipt: number;
}

const save = ({ position, balances, receipts, nextReceipt }: Ledger): Saved => ({
  position,
  balances: [...balances],
  receipts: [...receipts],
  nextReceipt,
});
const load = (saved: Saved): Ledger => ({
  ...saved,
  balances: new Map(saved.balances),
  receipts: new Map(saved.receipts),
});

/** For `2 withdraw 30`, the account computes the new balance, and the ledger records it under ID 2. */
const bankWith = (account: { apply: typeof apply }): StateMachine<Saved, string, number> => ({
  initial: save(newLedger()),
  apply(saved, text) {
    const [id, kind, cents] = text.split(' ');
    const ledger = load(saved);
    const before = ledger.balances.get('ana') ?? 0;
    const { account: after } = account.apply({ status: 'open', balance: before }, {
      kind,
      cents: Number(cents),
    } as Command);
    applyPayment(ledger, { id: Number(id), account: 'ana', cents: after.balance - before });
    return { state: save(ledger), output: ledger.balances.get('ana')! };
  },
});

type Bank = ReturnType<typeof bankWith>;
type Replica = ReplicaState<Saved, number>;
const snapshots = { takeSnapshot, restore };

/** Writes a snapshot after each entry, and begins with the last one after a restart. */
const replicaWith = (number: number, bank: Bank, { takeSnapshot, restore }: typeof snapshots) => {
  const program = sequencedReplica(bank);
  return {
    init: program.init,
    step(before: Replica, input: Parameters<typeof program.step>[1]) {
      if (input.kind === 'start' && typeof input.disk['snapshot'] === 'string') {
        const machine = save(restore(input.disk['snapshot']));
        return { state: { ...before, machine, receiver: joinAt(machine.position) }, effects: [] };
      }
      if (input.kind === 'timer' && input.timer === 'bit-flip') {
        const balances = before.machine.balances.map(([name, cents]) => [name, cents + 2 ** number] as const);
        const machine = { ...before.machine, balances };
        return { state: { ...before, machine }, effects: [note('has a flipped bit in memory')] };
      }
      const { state, effects } = program.step(before, input);
      const { machine } = state;
      if (machine === before.machine) return { state, effects };
      const report = {
        replica: number,
        position: machine.position,
        state: Object.fromEntries(machine.balances),
      };
      return {
        state,
        effects: [
          persist('snapshot', takeSnapshot(load(machine))),
          ...effects,
          send('voter', { kind: 'report', report }),
        ],
      };
    },
  };
};

export const system: ExerciseSystem = {
  also: ['state-machines/bank-account', 'state-machines/majority-vote'],
  about:
    'Your account, voter and snapshots run together as one bank. Ana sends payments and retries one of them.',
  scenario: `seed 1
at 10ms client Ana sends 1 deposit 100 to sequencer
at 110ms client Ana sends 2 withdraw 30 to sequencer
at 210ms client Ana sends 3 deposit 20 to sequencer
at 510ms client Ana sends 4 withdraw 10 to sequencer
at 610ms client Ana sends 2 withdraw 30 to sequencer
at 710ms client Ana sends 5 withdraw 200 to sequencer
until 1500ms`,
  faults: [
    {
      name: 'Restart all three replicas',
      lines: `at 350ms ${replicas.map((name) => `crash ${name}`).join('\n')}
at 400ms ${replicas.map((name) => `restart ${name}`).join('\n')}`,
      on: true,
    },
    { name: 'Flip a bit in the memory of r3', lines: 'at 460ms fire bit-flip of r3', on: true },
    { name: 'Restart r1 once more', lines: 'at 560ms crash r1\nat 660ms restart r1' },
    { name: 'Drop one message in five', lines: 'at 0ms loss 20%\nat 1s loss 0%' },
  ],
  build(own, onFallback) {
    const bank = bankWith(withReferenceFallback(own, { apply }, () => {}));
    const parts = withReferenceFallback(own, snapshots, onFallback);
    const programs: Readonly<Record<NodeId, unknown>> = {
      sequencer: sequencer({ receivers: replicas }),
      voter: voterProgram<PlainBalances>(
        learnerVote(own, () => {}),
        replicas.map((_, index) => ({ replica: index + 1, position: 0, state: {} })),
      ),
      ...Object.fromEntries(replicas.map((name, index) => [name, replicaWith(index + 1, bank, parts)])),
    };
    return {
      nodes: Object.keys(programs),
      program: (node) => programs[node] as Program<unknown, unknown>,
      clients: { retryAfter: 150, insists: true, tries: 40 },
      readCommand: (text) => text,
      always: wrongBalance,
      inTheEnd: (_, world) => keptUnless(findLaggingReplica(world)),
    };
  },
};

/** Compares the voter's result with a bank that never restarts. */
function wrongBalance(world: World): string | undefined {
  const { decision } = world.state('voter') as VoterNodeState<PlainBalances>;
  if (decision?.outcome !== 'majority' || decision.position === 0) return undefined;
  const commands = entriesIn(world)
    .slice(0, decision.position)
    .map(({ command }) => String(command));
  const expected = run(bankWith({ apply }), commands).at(-1)!.output;
  const reported = decision.state['ana'];
  return reported === expected
    ? undefined
    : `After “${commands.at(-1)}”, the voter reports that Ana has ${reported} cents, but she should have ${expected}.`;
}

function findLaggingReplica(world: World): string | undefined {
  const { length } = entriesIn(world);
  const positionOf = (name: string) => (world.state(name) as Replica).machine.position;
  const wrong = replicas.find((name) => positionOf(name) !== length);
  return wrong && `${wrong} is at position ${positionOf(wrong)}, but the log has ${length} entries.`;
}

const entriesIn = (world: World) =>
  (world.state('sequencer') as { readonly sequencer: Sequencer }).sequencer.entries;
