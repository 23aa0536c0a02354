/**
 * `npm run maintain -- fuzz`: runs Raft, or the bank of the reference solutions, in many storms, on all processors. Each seed is a
 * storm.
 */
import { fork } from 'node:child_process';
import { availableParallelism } from 'node:os';
import { fileURLToPath } from 'node:url';
import { readArguments } from '../src/lib/node/arguments.ts';
import type { CheckResult } from '../src/sim/index.ts';
import { commandLine } from './command-line.ts';

const { seeds, first, seed, worker, bank } = options();
const { runStorm, storyOf, tellStorm } = await (bank
  ? import('../test/course/bank/storms.ts')
  : import('../test/course/raft/storms.ts'));

/** The seeds of the storms, by what became of their promises. */
type Found = Readonly<Record<CheckResult['kind'], number[]>>;
const nothing = (): Found => ({ kept: [], broken: [], unknown: [] });

/** How many seeds a process takes at a time: small enough to keep all processes busy until the end. */
const portion = bank ? 50 : 500;

if (worker) work();
else if (seed !== undefined) console.log(tellStorm(seed));
else await storm(first, seeds);

function options() {
  const command = {
    usage: [
      ['npm run maintain -- fuzz', 'tests Raft under random faults, using all CPU cores'],
      ['npm run maintain -- fuzz --seed 17', 'runs one seed and prints every event'],
    ],
    options: {
      seeds: { type: 'string', default: '20000', takes: '100000', about: 'the number of runs' },
      first: { type: 'string', default: '1', takes: '20001', about: 'the first seed' },
      seed: { type: 'string', takes: '17', about: 'runs only this seed' },
      bank: { type: 'boolean', default: false, about: 'tests the capstone bank instead' },
      worker: { type: 'boolean', default: false, about: 'internal: runs seeds sent by a parent process' },
    },
  } as const;
  return commandLine(command, () => {
    const { values, positionals } = readArguments(command);
    if (positionals.length > 0)
      throw new Error(
        `Unexpected argument “${positionals[0]}”. To run one seed: npm run maintain -- fuzz --seed 17`,
      );
    const number = (name: 'seeds' | 'first' | 'seed', least: number): number => {
      const value = Number(values[name]);
      if (Number.isSafeInteger(value) && value >= least) return value;
      throw new Error(`--${name} must be a whole number, ${least} or more, not “${values[name]}”.`);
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

/** Distributes the seeds over one process for each processor. Describes the first failure at the end. */
async function storm(first: number, count: number): Promise<void> {
  const begin = performance.now();
  const end = first + count;
  let next = first;
  const found = nothing();
  await Promise.all(
    Array.from({ length: Math.min(availableParallelism(), Math.ceil(count / portion)) }, runProcess),
  );
  const seconds = (performance.now() - begin) / 1000;
  const { broken, unknown } = found;
  if (broken.length + unknown.length === 0) {
    console.log(
      `${count} runs, seeds ${first} to ${end - 1}: all invariants held after every event. ${seconds.toFixed(0)} s, ${(count / seconds).toFixed(0)} runs per second.`,
    );
    return;
  }
  if (broken.length > 0)
    console.log(`${broken.length} of ${count} runs violated an invariant, with seeds ${broken.join(', ')}.`);
  if (unknown.length > 0)
    console.log(`${unknown.length} of ${count} runs were inconclusive, with seeds ${unknown.join(', ')}.`);
  console.log(`\n${storyOf(Math.min(...(broken.length > 0 ? broken : unknown)))}`);
  process.exitCode = 1;

  function runProcess(): Promise<void> {
    const child = fork(fileURLToPath(import.meta.url), ['--worker', ...(bank ? ['--bank'] : [])]);
    const give = () => {
      if (next >= end) return child.disconnect();
      child.send({ first: next, end: Math.min(next + portion, end) });
      next += portion;
    };
    child.on('message', (seeds: Found) => {
      for (const kind of ['broken', 'unknown'] as const) found[kind].push(...seeds[kind]);
      give();
    });
    give();
    return new Promise((resolve, reject) => {
      child.on('exit', (code) =>
        code === 0 ? resolve() : reject(new Error(`A process ended with exit code ${code}.`)),
      );
    });
  }
}

/** Runs the seeds that arrive, and answers with what became of the promises. */
function work(): void {
  process.on('message', ({ first, end }: { readonly first: number; readonly end: number }) => {
    const found = nothing();
    for (let seed = first; seed < end; seed++) found[runStorm(seed).kind].push(seed);
    process.send!(found);
  });
}
