import { parseScenario, runScenario } from '#course/sim';
import { bankAndShop, type Strategy } from './bank.ts';

// Try 'polling', then 'cdc'
const strategy = 'dual-write' as Strategy;

// The relay runs at 40 ms: it publishes, and then saves its checkpoint.
const publishAt = strategy === 'dual-write' ? '35ms' : '40ms';
const effect = strategy === 'dual-write' ? 2 : 1;

const cases = {
  'no failure': { duration: 5, fault: '' },
  'crash after commit': {
    duration: 5,
    fault: 'at 35ms crash bank after effect 1',
  },
  'slow transaction': { duration: 60, fault: '' },
  'crash after publish': {
    duration: 5,
    fault: `at ${publishAt} crash bank after effect ${effect}`,
  },
};

for (const [name, { duration, fault }] of Object.entries(cases)) {
  const system = bankAndShop(strategy);
  const scenario = parseScenario(
    `
    latency 10ms
    at 20ms client ana sends pay ${duration} to bank
    at 50ms client ben sends pay 5 to bank
    ${fault}
    ${fault && 'at 45ms restart bank'}
    until 300ms
  `,
    system,
  );
  const { world, error } = runScenario(system, scenario);
  if (error) throw error;
  const received = world.state('shop') as readonly string[];
  const count = (name: string) =>
    received.filter((each) => each === name).length;
  console.log(
    `${name}: events for Ana ${count('ana')}, for Ben ${count('ben')}`,
  );
}
