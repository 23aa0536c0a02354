import { clusterSystem } from '#course/aeron';
import { parseScenario, runScenario } from '#course/sim';
import { boxOffice } from './box-office.ts';

const scenario = parseScenario(`
  seed 5
  latency 1ms to 5ms
  at 400ms client ana sends "buy seat" to client
  at 500ms stop m1
  at 600ms client ben sends "buy seat" to client
  at 3000ms restart m1
  until 5s
`);
const system = clusterSystem(boxOffice, { members: 3, retries: true });
const { world, trace, error } = runScenario(system, scenario);
if (error) throw error;

for (const event of trace.events) {
  const at = `${Math.round(event.at)} ms:`;
  if (event.kind === 'note' && event.text.includes('becomes leader'))
    console.log(at, event.node, 'becomes leader');
  if (event.kind === 'invoke') console.log(at, event.node, 'requests a seat');
  if (event.kind === 'return') console.log(at, event.node, 'gets', event.reply);
  if (event.kind === 'stop') console.log(at, event.node, 'crashes');
  if (event.kind === 'start' && event.at > 0)
    console.log(at, event.node, 'restarts');
}

const m1 = world.state('m1');
if ('service' in m1) console.log('m1 state:', m1.service);
console.log(trace); // draws the run
