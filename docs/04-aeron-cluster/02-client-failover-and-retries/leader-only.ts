import { clusterSystem } from '#course/aeron';
import { parseScenario, runScenario } from '#course/sim';
import { boxOffice } from './box-office.ts';

const leaderOnly = false;

const { trace, error } = runScenario(
  clusterSystem(boxOffice(leaderOnly), { members: 3, retries: true }),
  parseScenario(`
    seed 15
    latency 10ms
    at 600ms client ana sends "buy seat" to client
    at 800ms crash m0
    at 1500ms client ben sends "buy seat" to client
    until 2500ms
  `),
);
if (error) throw error;

for (const event of trace.events) {
  const at = `${Math.round(event.at)} ms:`;
  if (event.kind === 'crash') console.log(at, event.node, 'crashes');
  if (event.kind === 'return') console.log(at, event.node, 'gets', event.reply);
}
