import { kafkaSystem, type Acks, type BrokerState } from '#course/ordering';
import { parseScenario, runScenario } from '#course/sim';

const acks: Acks = 1; // then try 'all'
const minInsyncReplicas = 1; // later, try 2

const topic = { minInsyncReplicas };
const system = kafkaSystem({ topic, producer: { acks }, replicas: ['bank'] });

const scenario = parseScenario(
  `
  latency 10ms
  # The brokers are in three data centers. b1 starts as the leader.
  latency 50ms on b1 <-> b2
  latency 50ms on b1 <-> b3
  # at 100ms cut b1 <-> b2
  # cut b1 <-> b3
  at 1000ms client atm-1 sends ana: +100 to producer
  at 1040ms client atm-2 sends ana: -80 to producer
  at 1100ms crash b1
  at 2000ms restart b1
  until 3s
`,
  system,
);
if (![0, 1, 'all'].includes(acks))
  throw new Error("Unknown value. Set acks to 0, 1 or 'all'.");

const { world, trace, error } = runScenario(system, scenario);
if (error) throw error;

for (const event of trace.events)
  if (event.kind === 'return')
    console.log(`${event.at}ms ${event.node} receives an acknowledgment`);
for (const broker of ['b1', 'b2', 'b3']) {
  const { records } = (world.state(broker) as BrokerState).partitions[0]!;
  const log = records.map(
    ({ value }) => (value as { command: string }).command,
  );
  console.log(`${broker} log: [${log.join(', ')}]`);
}
