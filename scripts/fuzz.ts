/**
 * `npm run maintain -- fuzz`: deterministic simulation testing of Raft, or of the capstone bank's reference
 * solutions, on all CPU cores. Each seed generates one run with random faults.
 */
import { fork } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { parseCliArguments } from '../src/lib/node/cli-arguments.ts';
import type { CheckResult } from '../src/sim/index.ts';
import { parseCommandLine } from './command-line.ts';

const { seeds, first, seed, worker, bank } = readOptions();
const { checkSeed, describeFailure, describeRun } = await (bank
  ? import('../test/course/bank/fault-injection.ts')
  : import('../test/course/raft/fuzz.ts').then((raft) => ({
      checkSeed: raft.runFuzzCase,
      describeFailure: raft.describeFuzzFailure,
      describeRun: raft.describeFuzzCase,
    })));

/** The seeds, grouped by the result of checking the invariants. */
type SeedsByResult = Readonly<Record<CheckResult['kind'], number[]>>;
const emptyResults = (): SeedsByResult => ({ ok: [], violated: [], unknown: [] });

/** How many seeds a worker gets at a time. Small enough to keep all workers busy until the end. */
const seedsPerBatch = bank ? 50 : 500;

if (worker) runWorker();
else if (seed !== undefined) console.log(describeRun(seed));
else await fuzz(first, seeds);

function readOptions() {
  const command = {
    usage: [
      ['npm run maintain -- fuzz', 'tests Raft under random faults, using all CPU cores'],
      ['npm run maintain -- fuzz --seed 17', 'runs one seed and prints every event'],
    ],
    options: {
      seeds: { type: 'string', default: '20000', placeholder: '100000', about: 'the number of runs' },
      first: { type: 'string', default: '1', placeholder: '20001', about: 'the first seed' },
      seed: { type: 'string', placeholder: '17', about: 'runs only this seed' },
      bank: { type: 'boolean', default: false, about: 'tests the capstone bank instead' },
      worker: { type: 'boolean', default: false, about: 'internal: runs seeds sent by a parent process' },
    },
  } as const;
  return parseCommandLine(command, () => {
    const { values, positionals } = parseCliArguments(command);
    if (positionals.length > 0)
      throw new Error(
        `Unexpected argument “${positionals[0]}”. To run one seed: npm run maintain -- fuzz --seed 17`,
      );
    const number = (name: 'seeds' | 'first' | 'seed', min: number): number => {
      const value = Number(values[name]);
      if (Number.isSafeInteger(value) && value >= min) return value;
      throw new Error(`--${name} must be a whole number, ${min} or more, not “${values[name]}”.`);
    };
    return {
      seeds: number('seeds', 1),
      first: number('first', 0),
      seed: values.seed === undefined ? undefined : number('seed', 0),
      worker: values.worker,
      bank: values.bank,
    };
  });
}

/** Distributes the seeds over one worker process per core, and describes the failure with the lowest seed. */
async function fuzz(first: number, count: number): Promise<void> {
  const startedAt = performance.now();
  const end = first + count;
  let next = first;
  const results = emptyResults();
  await Promise.all(
    Array.from({ length: Math.min(availableParallelism(), Math.ceil(count / seedsPerBatch)) }, runProcess),
  );
  const seconds = (performance.now() - startedAt) / 1000;
  const { violated, unknown } = results;
  if (violated.length + unknown.length === 0) {
    console.log(
      `${count} runs, seeds ${first} to ${end - 1}: all invariants held after every event. ${seconds.toFixed(0)} s, ${(count / seconds).toFixed(0)} runs per second.`,
    );
    return;
  }
  if (violated.length > 0)
    console.log(
      `${violated.length} of ${count} runs violated an invariant, with seeds ${violated.join(', ')}.`,
    );
  if (unknown.length > 0)
    console.log(`${unknown.length} of ${count} runs were inconclusive, with seeds ${unknown.join(', ')}.`);
  console.log(`\n${describeFailure(Math.min(...(violated.length > 0 ? violated : unknown)))}`);
  process.exitCode = 1;

  function runProcess(): Promise<void> {
    const child = fork(fileURLToPath(import.meta.url), ['--worker', ...(bank ? ['--bank'] : [])]);
    const sendBatch = () => {
      if (next >= end) return child.disconnect();
      child.send({ first: next, end: Math.min(next + seedsPerBatch, end) });
      next += seedsPerBatch;
    };
    child.on('message', (seeds: SeedsByResult) => {
      for (const kind of ['violated', 'unknown'] as const) results[kind].push(...seeds[kind]);
      sendBatch();
    });
    sendBatch();
    return new Promise((resolve, reject) => {
      child.on('exit', (code) =>
        code === 0 ? resolve() : reject(new Error(`A process ended with exit code ${code}.`)),
      );
    });
  }
}

/** Runs each range of seeds that the parent process sends, and replies with the results. */
function runWorker(): void {
  process.on('message', ({ first, end }: { readonly first: number; readonly end: number }) => {
    const results = emptyResults();
    for (let seed = first; seed < end; seed++) results[checkSeed(seed).kind].push(seed);
    process.send!(results);
  });
}
