import { parseScenario, runScenario, type System } from '#course/sim';
import { database, type Database, type Mode } from './database.ts';

const feeRows = 1; // Try 2, then 4
const mode = 'row-locks' as Mode; // Try 'single-writer'

// 100 payments arrive, one per millisecond.
let script = 'latency 0ms\n';
for (let n = 1; n <= 100; n++)
  script += `at ${n}ms client phone${n % 25} sends pay to database\n`;

const system = {
  nodes: ['database'],
  program: () => database(feeRows, mode),
} as unknown as System;
const scenario = parseScenario(`${script} until 100ms`);
const { world, error } = runScenario(system, scenario);
if (error) throw error;
const { done } = world.state('database') as Database;
console.log(`${done} of 100 payments committed after 100 ms.`);
