import { parseScenario, runScenario, type System } from '#course/sim';
import { coordinator, shard, type Shard } from './bank.ts';

const programs = { coordinator, berlin: shard, paris: shard };
const system = {
  nodes: Object.keys(programs),
  program: (node: keyof typeof programs) => programs[node],
} as unknown as System;

function transfer(when: string, crash: string) {
  const scenario = parseScenario(`
    seed 1
    latency 10ms
    client c1 sends transfer to coordinator
    ${crash}
    until 800ms
  `);
  const { world, error } = runScenario(system, scenario);
  if (error) throw error;
  const ana = (world.state('berlin') as Shard).balance;
  const ben = (world.state('paris') as Shard).balance;
  console.log(`${when}: Ana €${ana}, Ben €${ben}, total €${ana + ben}`);
}

const crashAt = (ms: number) => `
  at ${ms}ms crash coordinator
  at 200ms restart coordinator`;

transfer('no crash', '');
transfer('crash after sending the debit', crashAt(15));
transfer('crash after sending the credit', crashAt(35));
