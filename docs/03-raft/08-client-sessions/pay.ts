import { raftSystem, type Server } from '#course/raft';
import { parseScenario, runScenario } from '#course/sim';

const maxSessions = 2; // Try 1.

const system = raftSystem({ preVote: false, maxSessions });
const scenario = parseScenario(`
  seed 1
  latency 10ms
  fire election of n1
  at 50ms client ana sends add ana 10 to n1
  # n2 and n3 have the payment. No server has applied it yet.
  at 75ms crash n1
  at 100ms fire election of n2
  # Ben pays while Ana is still waiting for a response.
  at 130ms client ben sends add ben 5 to n2
  until 300ms
`);
const { world, trace, error } = runScenario(system, scenario);
if (error) throw error;

const n2 = world.state('n2') as Server<unknown, unknown>;
n2.log.entries.forEach((entry, i) => {
  if (entry.kind === 'command')
    console.log(`entry ${i + 1}: ${entry.client}, sequence ${entry.request}`);
});
for (const { client, request, output } of n2.sessions)
  console.log(`session: ${client}, sequence ${request}, response ${output}`);
for (const event of trace.events) {
  if (event.kind !== 'return') continue;
  const { output } = event.reply as { output: number };
  console.log(`${event.at} ms: ${event.node} receives ${output}`);
}
console.log('total paid:', JSON.stringify(n2.machine));
