import { clusterSystem } from '#course/aeron';
import { parseScenario, runScenario } from '#course/sim';
import { boxOffice } from './box-office.ts';

const maxAttempts = 1; // offers per response
const rejections = 1; // how many offers in a row are back-pressured

const { world, trace, error } = runScenario(
  clusterSystem(boxOffice(maxAttempts), { rejections }),
  parseScenario(`
    seed 15
    latency 10ms
    at 600ms client ana sends "buy seat" to client
    at 700ms client ben sends "buy seat" to client
    until 900ms
  `),
);
if (error) throw error;

const m0 = world.state('m0');
if ('log' in m0)
  console.log('seats sold:', (m0.service as { sold: number }).sold);
for (const customer of ['ana', 'ben']) {
  const response = trace.events.find(
    (event) => event.kind === 'return' && event.node === customer,
  );
  const received = response?.kind === 'return' ? response.reply : 'nothing';
  console.log(`${customer} receives: ${received}`);
}
