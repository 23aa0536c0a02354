import {
  joinAt,
  onMessage,
  type Message,
  type Receiver,
} from '../../../src/systems/ordering/sequenced/receiver.ts';
import { run, type StateMachine } from '../../../src/systems/voting/index.ts';
import { send, type Program } from '../../../src/sim/index.ts';
import { formatList } from '../../../src/lib/text/format-list.ts';
import type { ModelSpec, GlobalState } from '../../../src/sim/model-check/global-state.ts';
import type { Puzzle } from '../../../src/figures/puzzles/puzzle.ts';

/** What a replica does when a message arrives. */
type Receive = typeof onMessage;

const applyOnArrival: Receive = (receiver, message) => ({
  receiver,
  effects: [{ kind: 'deliver', message }],
});
const dropLate: Receive = (receiver, message) =>
  message.sequence < receiver.next
    ? { receiver, effects: [] }
    : applyOnArrival(joinAt(message.sequence), message);
const bufferEarly = onMessage;

interface Bank {
  readonly balance: number;
  readonly receiver: Receiver;
  /** The commands that it has applied or rejected, as displayed. */
  readonly applied: readonly string[];
}
type Name = 'Replica 1' | 'Replica 2';
type Nodes = { readonly sender: null } & Readonly<Record<Name, Bank>>;
type ReplicasState = GlobalState<Nodes, Message>;

const account: StateMachine<number, string, string> = {
  initial: 0,
  apply(balance, command) {
    if (command === '+100') return { state: balance + 100, output: command };
    if (command === '+10%') return { state: Math.round(balance * 1.1), output: command };
    return balance < 80
      ? { state: balance, output: `${command} rejected` }
      : { state: balance - 80, output: command };
  },
};
const commands = ['+100', '−80', '+10%'];

const bank = (receive: Receive): Program<Bank, Message> => ({
  init: () => ({ balance: account.initial, receiver: joinAt(0), applied: [] }),
  step(state, input) {
    if (input.kind !== 'message') return { state, effects: [] };
    // This network loses nothing, so retransmission requests are ignored.
    const { receiver, effects } = receive(state.receiver, input.message);
    const delivered = effects.flatMap((effect) =>
      effect.kind === 'deliver' ? [effect.message.command] : [],
    );
    const results = run(account, delivered, state.balance);
    const balance = results.at(-1)?.state ?? state.balance;
    const applied = [...state.applied, ...results.map(({ output }) => output)];
    return { state: { balance, receiver, applied }, effects: [] };
  },
});

/** Sends all commands concurrently. Unnumbered messages have sequence number 0. */
const sender = (count: number, isNumbered: boolean): Program<null, Message> => ({
  init: () => null,
  step(state, input) {
    if (input.kind !== 'start') return { state, effects: [] };
    const messages = commands.slice(0, count).map((command, index) => ({
      sequence: isNumbered ? index + 1 : 0,
      command,
    }));
    return {
      state,
      effects: messages.flatMap((each) => [send('Replica 1', each), send('Replica 2', each)]),
    };
  },
});

const modelOf = (receive: Receive, count = 3, copies = 0): ModelSpec<Nodes, Message> => ({
  nodes: {
    sender: sender(count, receive !== applyOnArrival),
    'Replica 1': bank(receive),
    'Replica 2': bank(receive),
  },
  faults: { copies },
  violation: (at) => (at.packets.length === 0 && hasDiverged(at) ? 'two balances' : null),
});
const hasDiverged = ({ nodes }: ReplicasState): boolean =>
  nodes['Replica 1'].state.balance !== nodes['Replica 2'].state.balance;

const winMessage = (why: string) => () => ({
  headline: 'The replicas have *diverged.*',
  why,
});

const replicaDivergencePuzzle: Puzzle<Nodes, Message> = {
  goal: 'Make the two replicas disagree.',
  intro:
    'Two replicas store Ana’s account, which starts with a zero balance. Both are sent the same commands, and you choose which message arrives next.',
  visibleNodes: ['Replica 1', 'Replica 2'],
  rounds: [
    {
      rules: modelOf(applyOnArrival, 2),
      rule: 'A replica applies each command as it arrives, and rejects a withdrawal that exceeds its balance.',
      won: winMessage(
        'No message was lost and nothing crashed. The replicas applied the same commands in different orders.',
      ),
      next: 'Add sequence numbers',
    },
    {
      rules: modelOf(dropLate),
      rule: 'A replica drops any message that arrives after one with a higher sequence number.',
      power: 'A third command adds 10% interest. Is this rule enough?',
      won: winMessage(
        'Neither replica applied commands out of order, but one dropped a command that the other applied.',
      ),
      next: 'Try a better rule',
    },
    {
      rules: modelOf(bufferEarly, 3, 1),
      rule: 'A replica buffers early messages until the gap is filled, and drops duplicates.',
      power: 'You can also duplicate one message.',
      proof: {
        claim: 'The replicas disagree in',
        why: 'You control when a message arrives, but not the order in which it’s applied: both replicas apply 1, 2 and then 3.',
        within: 'with three messages and one duplicate',
        without: modelOf(dropLate, 3, 1),
      },
    },
  ],
  displayNode(node, at) {
    const { balance, receiver, applied } = at.nodes[node as Name].state;
    const isOver = at.packets.length === 0;
    return {
      name: node,
      value: `€${balance}`,
      unit: 'in Ana’s account',
      ...(isOver && { is: hasDiverged(at) ? 'wrong' : 'good' }),
      notes: [
        ...applied.map((text, index) => `${index === 0 ? 'first' : 'then'} ${text}`),
        ...receiver.buffered.map(({ command }) => `${command} buffered`),
      ],
    };
  },
  labelPacket: ({ message: { sequence, command } }) => ({
    text: command,
    ...(sequence > 0 && { note: `#${sequence}` }),
  }),
  describeMove(before, move, after) {
    if (move.kind !== 'deliver') return 'The message is now in flight twice.';
    const { to, message } = move.packet;
    const { command } = message;
    const previous = before.nodes[to as Name].state;
    const { balance, receiver, applied } = after.nodes[to as Name].state;
    const newlyApplied = applied.slice(previous.applied.length);
    if (newlyApplied[0]?.endsWith('rejected'))
      return `${to} rejects ${command}, because its balance is only €${balance}.`;
    if (newlyApplied.length > 0)
      return `${to} applies ${formatList(newlyApplied)}. Its balance is €${balance}.`;
    if (receiver.buffered.length > previous.receiver.buffered.length)
      return `${to} buffers ${command} until #${receiver.next} arrives.`;
    const isDuplicate = [...applied, ...receiver.buffered.map(({ command }) => command)].some((text) =>
      text.startsWith(command),
    );
    return `${to} drops ${command}, because it ${isDuplicate ? 'is a duplicate' : 'arrived too late'}.`;
  },
  ending: ({ nodes }) =>
    `Both replicas have €${nodes['Replica 1'].state.balance}. They agree, so try another order.`,
};

export default replicaDivergencePuzzle;
