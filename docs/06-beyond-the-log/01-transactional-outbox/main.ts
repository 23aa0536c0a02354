import { parseScenario, runScenario } from '#course/sim';
import { shop, type Deduplication, type Sender } from './shop.ts';

// 'every replica', 'leader' or 'outbox'
const sender = 'every replica' as Sender;
// The email provider remembers: 'none', 'highest key' or 'all keys'
const deduplication = 'none' as Deduplication;

const faults = {
  'no failure': '',
  'first email lost': 'lose message 1 from n1 to provider',
  'n1 crashes right after sending': 'at 92ms crash n1',
  'n1 crashes a second later': 'at 1s crash n1',
};

for (const [name, fault] of Object.entries(faults)) {
  const scenario = parseScenario(`
    latency 10ms
    fire election of n1
    at 60ms client ana sends set Ana 1 to n1
    at 61ms client ben sends set Ben 1 to n1
    ${fault}
    until 3s
  `);
  const { world, error } = runScenario(shop(sender, deduplication), scenario);
  if (error) throw error;
  const emails = world.state('provider') as readonly { to: string }[];
  const count = (user: string) => emails.filter(({ to }) => to === user).length;
  console.log(`${name}: Ana ${count('Ana')}, Ben ${count('Ben')}`);
}
