import { sequencedSystem } from '#course/ordering';
import { parseScenario, runScenario } from '#course/sim';

const { trace, error } = runScenario(
  sequencedSystem({ replicas: ['replica-1', 'replica-2'] }),
  parseScenario(`
    latency 10ms
    at 10ms client atm-1 sends +100 to sequencer
    at 20ms client atm-2 sends -80 to sequencer
    at 30ms client atm-1 sends +5 to sequencer
    lose message 2 from sequencer to replica-2
    until 100ms
  `),
);
if (error) throw error;

const balances: Record<string, number> = { 'replica-1': 0, 'replica-2': 0 };
for (const event of trace.events) {
  if (event.kind !== 'apply') continue;
  const { at, node, position, command } = event;
  const next = balances[node]! + Number(command);
  if (next >= 0) balances[node] = next; // an overdraft is rejected
  console.log(
    `${at}ms ${node} seq ${position}: ${command} → ${balances[node]}`,
  );
}
console.log(trace);
