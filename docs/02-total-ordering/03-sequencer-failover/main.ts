import { sequencedSystem } from '#course/ordering';
import { parseScenario, runScenario } from '#course/sim';

const gating = false; // then try true
const failureAt = 202; // ms

const replicas = ['replica-1', 'replica-2'];
const system = sequencedSystem({ replicas, standby: true, gating });

const scenario = parseScenario(`
  latency 1ms
  # The standby and replica 2 are in a second data center.
  latency 50ms on sequencer <-> standby
  latency 50ms on sequencer <-> replica-2
  latency 50ms on standby <-> replica-1
  at 9ms client atm-1 sends +100 to sequencer
  at 199ms client atm-2 sends -80 to sequencer
  at ${failureAt}ms crash sequencer
  # An operator promotes the standby.
  at ${failureAt + 25}ms fire promote of standby
  client atm-1 sends +5 to standby
  until ${Math.max(600, failureAt + 350)}ms
`);
const { trace, error } = runScenario(system, scenario);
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
