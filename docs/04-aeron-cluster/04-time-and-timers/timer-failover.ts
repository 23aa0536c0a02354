import { clusterSystem } from '#course/aeron';
import { parseScenario, runScenario } from '#course/sim';
import { auction } from './auction.ts';

const crashAt = 900; // in ms

const { trace, error } = runScenario(
  clusterSystem(auction({}), { retries: true }),
  parseScenario(`
    seed 15
    latency 10ms
    at 500ms client ana sends "open for 500ms" to client
    at 600ms client ana sends "bid 110 by 7" to client
    at ${crashAt}ms stop m0
    until ${Math.max(2500, crashAt + 1000)}ms
  `),
);
if (error) throw error;

for (const event of trace.events) {
  const at = `${Math.round(event.at)} ms:`;
  if (event.kind === 'stop') console.log(at, event.node, 'crashes');
  if (event.kind === 'note' && event.text.includes('becomes leader of term 1'))
    console.log(at, event.node, 'becomes leader');
  if (event.kind === 'note' && event.text.startsWith('receives: '))
    console.log(at, 'broadcast:', event.text.replace('receives: ', ''));
}

console.log(trace); // draws the run
