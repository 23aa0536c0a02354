import type { MessageFlight } from '../../../src/figures/cluster-state.ts';
import { buildSequence } from '../../../src/figures/sequence/build-sequence.ts';
import { displayName } from '../../../src/figures/sequence/columns.ts';
import { omitRows } from '../../../src/figures/sequence/omit-rows.ts';
import type { Sequence, SequenceRow } from '../../../src/figures/sequence/types.ts';
import { subjectOf } from '../../../src/lib/text/subject.ts';
import type { Trace } from '../../../src/sim/index.ts';
import { startRun } from '../../../src/figures/demos/start-run.ts';
import { kafkaSystem, type Acks, type BrokerState } from '../../../src/systems/ordering/index.ts';
import type { KafkaMessage } from '../../../src/systems/ordering/kafka/messages.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import type { SystemDescription } from '../../../src/sim/trace/description.ts';
import precomputed from './kafka-acks.demo.json' with { type: 'json' };

const [startAt, end] = [1_030, 1_800];
const [lastCrashAt, restartAt] = [1_200, 1_600];
const withdrawal = '−80';
/** The deposit has offset 0. */
const withdrawalOffset = 1;
const brokers = ['b1', 'b2', 'b3'];

const isWithdrawal = ({ value }: { readonly value: unknown }) =>
  (value as { readonly command: string }).command === withdrawal;
const hasWithdrawal = (broker: unknown) => (broker as BrokerState).partitions[0]!.records.some(isWithdrawal);

/** With acks=1, a leader acknowledges a record that no follower has fetched, and crashes. */
export default {
  title: 'A Kafka leader crashes after acknowledging a record',
  description:
    'An ATM writes an €80 withdrawal to Kafka with acks=1: only the leader has to store it. The leader, Broker 1, acknowledges it and then crashes.',
  time: [startAt, end],
  prediction: {
    id: 'comes-back',
    question: 'Broker 1 restarts with the withdrawal (−€80) still in its log. What happens to that record?',
    at: restartAt,
    answers: [
      {
        id: 'b1-gives-it-to-the-others',
        answer: 'Broker 1 sends it to the other brokers',
        reason:
          'That would preserve the withdrawal. But records flow only from the leader, and Broker 2 could already have given the same offset to another record.',
      },
      {
        id: 'b1-leads-again-because-it-has-the-longest',
        answer: 'Broker 1 keeps it and becomes the leader again, because it has the longest log',
        reason:
          'A longer log doesn’t make Broker 1 the leader. It rejoins as a follower, and has to match Broker 2’s log.',
      },
      {
        id: 'b1-deletes-it-and-then-nobody-has-it',
        answer: 'Broker 1 deletes it, and no broker has it anymore',
        reason: 'A follower truncates any records that its leader doesn’t have.',
        isRight: true,
      },
    ],
  },
  fault: {
    label: 'Broker 1 crashes',
    instruction: 'Drag the handle to find a crash time at which the withdrawal survives.',
    start: 1_100,
    from: 1_080,
    to: lastCrashAt,
    step: 10,
  },
  seedVariation: 'In those runs, a message between two brokers takes 20 to 150 ms.',
  precomputed,
  play({ at, isFixed, seed }) {
    // BEGIN DISPLAYED CODE
    function producerConfig() {
      let acks: Acks = 1;
      if (isFixed) acks = 'all';
      return { acks };
    }
    // END DISPLAYED CODE
    const system = kafkaSystem({
      producer: producerConfig(),
      replicas: ['bank'],
    });
    const brokerLatency = seed === 0 ? '50ms' : '20ms to 150ms';
    const script = `seed ${seed + 1}
      latency 10ms
      latency 50ms on b1 <-> b2
      latency 50ms on b1 <-> b3
      at 990ms latency ${brokerLatency} on b1 <-> b2
      latency ${brokerLatency} on b1 <-> b3
      at 1000ms client payroll sends ana: +100 to producer
      at 1040ms client atm sends ana: ${withdrawal} to producer
      at ${at}ms crash b1
      at ${restartAt}ms restart b1`;
    const world = startRun(system, script);
    world.run({ until: 2_500 });
    const trace = world.trace();
    const isPaid = trace.events.some((event) => event.kind === 'return' && event.node === 'atm');
    const isStored = brokers.every((name) => hasWithdrawal(world.state(name)));
    const isBroken = isPaid && !isStored;
    return {
      isBroken,
      headline: isBroken ? 'An acknowledged withdrawal is lost.' : 'All three brokers have the withdrawal.',
      why: isBroken
        ? 'Broker 1 acknowledged the record before the next leader had fetched it. After its restart, Broker 1 truncated its log to match.'
        : isFixed
          ? 'The record is acknowledged only when every in-sync replica has it. Until then, the producer retries.'
          : 'Broker 1 happened to send the record to the next leader before it crashed.',
      draw: () => sequenceOf(trace, isFixed),
    };
  },
} satisfies Demo;

const nameOf = (node: string) => (brokers.includes(node) ? displayName(node) : 'ATM');

/** The text on the arrow of a message that concerns the withdrawal, and undefined for any other. */
function labelOf(flight: MessageFlight): string | undefined {
  const message = flight.message as KafkaMessage;
  switch (message.kind) {
    case 'produce':
      return isWithdrawal(message.record) ? 'write −€80' : undefined;
    case 'produced':
      return message.offset === withdrawalOffset ? 'acknowledged' : undefined;
    case 'fetch':
      return flight.end?.lost && flight.sentAt < lastCrashAt && message.offset === withdrawalOffset
        ? 'fetch'
        : undefined;
    case 'fetched':
      if (message.diverging) return 'truncate your log';
      return message.records.some(isWithdrawal) ? '−€80' : undefined;
    default:
      return undefined;
  }
}

const description: SystemDescription<BrokerState, KafkaMessage> = {
  message: ({ kind }) => ({ text: kind, isReply: kind === 'produced' || kind === 'fetched' }),
  state: (state, node) =>
    brokers.includes(node)
      ? {
          role: state.partitions[0]?.leaderState ? 'leader' : 'follower',
          cells: hasWithdrawal(state) ? [{ label: '−€80' }] : [],
        }
      : {},
};

function sequenceOf(trace: Trace, isFixed: boolean): Sequence {
  const sequence = buildSequence(trace, description, {
    columns: Object.fromEntries(['producer', ...brokers].map((node) => [node, nameOf(node)])),
    from: startAt,
    label: labelOf,
    showsMessage: (flight) => labelOf(flight) !== undefined,
    caption: (row) => captionOf(row, isFixed),
  });
  // Messages between brokers are slow, but one row for each is enough. Of the writes, only the accepted one matters.
  return omitRows(
    sequence,
    ({ kind, label, arrows }) =>
      kind === 'local' ||
      label === 'write −€80' ||
      label === 'truncate your log' ||
      arrows.some(({ end }) => end === 'delayed'),
  );
}

function captionOf(
  { kind, label, arrows, steps, before }: SequenceRow,
  isFixed: boolean,
): string | undefined {
  const senders = subjectOf([...new Set(arrows.map(({ message }) => nameOf(message.from)))]);
  const subject = subjectOf(steps.map(({ node }) => nameOf(node)));
  const copies = before.filter(({ cells }) => cells?.length).length;
  const hasCopy = Boolean(steps[0]?.before.cells?.length);
  if (kind === 'crash')
    return `${subject.name} crashes${hasCopy && copies === 1 ? ', while it has the only stored copy of the withdrawal' : ''}.`;
  if (kind === 'start')
    return `${subject.name} restarts as a follower, ${hasCopy ? 'with' : 'without'} the withdrawal in its log.`;
  if (steps.some(({ before, after }) => after.role === 'leader' && before.role !== 'leader'))
    return `The controller (not shown) makes ${subject.name} the leader. It ${hasCopy ? 'has' : 'doesn’t have'} the withdrawal.`;
  if (steps.length === 0)
    return label === 'fetch'
      ? `${senders.name} ${senders.verb('asks')} for new records, but too late.`
      : undefined;
  return {
    'write −€80': `The ATM writes the withdrawal, and ${subject.name}, the leader, stores it.`,
    acknowledged: isFixed
      ? `Every in-sync replica has it, so ${senders.name} acknowledges it. The ATM pays out.`
      : `With acks=1, ${senders.name} acknowledges it without waiting for a follower. The ATM pays out.`,
    '−€80': `${subject.name} ${subject.verb('fetches', 'fetch')} the withdrawal from ${senders.name}.`,
    'truncate your log': `A follower’s log must match the leader’s, so ${subject.name} ${subject.verb('deletes')} the withdrawal.`,
  }[label];
}
