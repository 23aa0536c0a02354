import { kafkaSystem } from '#course/ordering';
import { parseScenario, runScenario } from '#course/sim';

// Each record is written as "key: value". The broker is b1.
const scenario = `
  latency 10ms
  latency 90ms on replica-1 <-> b1
  at 100ms client atm-1 sends ana: deposit-100 to producer
  at 110ms client atm-2 sends ana: withdraw-80 to producer
  at 120ms client atm-1 sends ben: deposit-5 to producer
  # at 130ms crash replica-2
  # at 400ms restart replica-2
  until 800ms
`;

const replicas = ['replica-1', 'replica-2'];
const system = kafkaSystem({ topic: { partitions: 1 }, replicas });
const { trace, error } = runScenario(system, parseScenario(scenario, system));
if (error) throw error;

for (const event of trace.events) {
  if (event.kind === 'crash')
    console.log(`${event.at}ms ${event.node} crashes`);
  if (event.kind !== 'apply' || !replicas.includes(event.node)) continue;
  console.log(`${event.at}ms ${event.node} applies ${event.command}`);
}
