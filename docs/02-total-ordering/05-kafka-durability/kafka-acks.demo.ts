import { lanesFromTrace } from '../../../src/figures/lanes/from-trace.ts';
import { parseScenario, startScenario } from '../../../src/sim/index.ts';
import {
  kafkaSystem,
  type Acks,
  type BrokerState,
} from '../../../src/systems/ordering/index.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './kafka-acks.demo.json' with { type: 'json' };

const [startAt, end] = [1_030, 1_800];
const restartAt = 1_600;
const withdrawal = '−80';

/** With acks=1, a leader acknowledges a record that no follower has fetched, and crashes. */
export default {
  title: 'A Kafka leader crashes after acknowledging a record',
  description:
    'After a deposit of €100, an ATM writes an €80 withdrawal with acks=1 (only the leader has to store it). The leader, broker b1, stores and acknowledges it, then crashes, and b2 becomes the leader. Each broker’s row shows the records in its log.',
  time: [startAt, end],
  legend: { pending: 'not yet committed', message: 'fetch response' },
  prediction: {
    id: 'comes-back',
    question:
      'b1 restarts with the withdrawal (−80) still in its log. What happens to that record?',
    at: restartAt,
    answers: [
      {
        id: 'b1-gives-it-to-the-others',
        answer: 'b1 sends it to the other brokers',
        reason:
          'That would preserve the withdrawal. But records flow only from the leader, and b2 could already have given the same offset to another record.',
        on: 'b2',
      },
      {
        id: 'b1-leads-again-because-it-has-the-longest',
        answer:
          'b1 keeps it and becomes the leader again, because it has the longest log',
        reason:
          'A longer log doesn’t make b1 the leader. It rejoins as a follower, and has to match b2’s log.',
        on: 'b1',
      },
      {
        id: 'b1-deletes-it-and-then-nobody-has-it',
        answer: 'b1 deletes it, and no broker has it anymore',
        reason:
          'A follower truncates any records that its leader doesn’t have.',
        isRight: true,
        on: 'b1',
      },
    ],
  },
  fault: {
    label: 'b1 crashes',
    instruction:
      'Drag the handle to find a crash time at which the withdrawal survives.',
    sign: 'crash',
    on: 'b1',
    start: 1_100,
    from: 1_080,
    to: 1_200,
    step: 10,
  },
  seedVariation:
    'In those runs, a message between two brokers takes 20 to 150 ms.',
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
    const world = startScenario(
      system,
      parseScenario(
        `seed ${seed + 1}
        latency 10ms
        latency 50ms on b1 <-> b2
        latency 50ms on b1 <-> b3
        at 990ms latency ${brokerLatency} on b1 <-> b2
        latency ${brokerLatency} on b1 <-> b3
        at 1000ms client payroll sends ana: +100 to producer
        at 1040ms client atm sends ana: ${withdrawal} to producer
        at ${at}ms crash b1
        at ${restartAt}ms restart b1`,
        system,
      ),
      { checks: false },
    );
    world.run({ until: 2_500 });
    const trace = world.trace();
    const isPaid = trace.events.some(
      (event) => event.kind === 'return' && event.node === 'atm',
    );
    const isStored = ['b1', 'b2', 'b3'].every((name) =>
      (world.state(name) as BrokerState).partitions[0]!.records.some(
        ({ value }) =>
          (value as { readonly command: string }).command === withdrawal,
      ),
    );
    const isBroken = isPaid && !isStored;
    return {
      isBroken,
      headline: isBroken
        ? 'An acknowledged withdrawal is lost.'
        : 'All three brokers have the withdrawal.',
      why: isBroken
        ? 'b1 acknowledged the record before the next leader had fetched it. After its restart, b1 truncated its log to match.'
        : isFixed
          ? 'The record is acknowledged only when every in-sync replica has it. Until then, the producer retries.'
          : 'b1 happened to crash after the next leader had fetched the record.',
      draw: () =>
        lanesFromTrace(trace, {
          names: { atm: 'ATM', b1: 'b1', b2: 'b2', b3: 'b3' },
          time: [startAt, end],
          roles: 'bands',
          cellOfReply: () => 'pays €80',
        }),
    };
  },
} satisfies Demo;
