/** `npm run maintain -- conformance`: checks our Raft and our linearizability checker against etcd/raft and Porcupine. */
import { parseCommandLine, exitWithUsageError } from '../../scripts/command-line.ts';
import { parseCliArguments } from '../../src/lib/node/cli-arguments.ts';
import type { ConformanceCheck } from './check.ts';
import { GoSetupError } from './go-process.ts';
import { jepsenHistories } from './jepsen-histories.ts';
import { mixedCluster } from './mixed-cluster.ts';
import { simulatorHistories } from './simulator-histories.ts';

const checks: Readonly<Record<string, ConformanceCheck>> = {
  jepsen: jepsenHistories,
  porcupine: simulatorHistories,
  server: mixedCluster('server'),
  'raft-node': mixedCluster('raft-node'),
};

const invocation = 'npm run maintain -- conformance';
const maxFailuresShown = 5;
/** With fewer runs, a count can be below its minimum by chance, so that's only a warning. */
const minRunsToEnforceCounts = 50;

const command = {
  usage: [
    [invocation, 'runs all checks; needs Go'],
    [`${invocation} server --seed 17`, `runs one seed of one check: ${Object.keys(checks).join(', ')}`],
  ],
  options: {
    runs: { type: 'string', default: '500', placeholder: '50', about: 'the number of seeds for each check' },
    seed: { type: 'string', placeholder: '17', about: 'runs only this seed' },
  },
} as const;

const { names, seeds, seedOption } = parseCommandLine(command, () => {
  const { values, positionals } = parseCliArguments(command);
  const unknown = positionals.find((name) => !Object.hasOwn(checks, name));
  if (unknown !== undefined)
    throw new Error(`There is no check “${unknown}”. Choose from: ${Object.keys(checks).join(', ')}.`);
  const integer = (option: 'runs' | 'seed', min: number): number => {
    const text = values[option]!;
    if (/^\d{1,9}$/.test(text) && Number(text) >= min) return Number(text);
    throw new Error(`--${option} must be a whole number, ${min} or more, not “${text}”.`);
  };
  return {
    names: positionals.length > 0 ? positionals : Object.keys(checks),
    seeds:
      values.seed === undefined
        ? Array.from({ length: integer('runs', 1) }, (_, index) => index + 1)
        : [integer('seed', 0)],
    seedOption: values.seed === undefined ? `--runs ${values.runs}` : `--seed ${values.seed}`,
  };
});

/** Prints the results of a check, and returns whether it passed. */
function runCheck(name: string): boolean {
  const check = checks[name]!;
  console.log(`${check.title} (${name})`);
  const totals = new Map<string, number>();
  let [cases, failures] = [0, 0];
  for (const { counts, failure, seed } of check.run(seeds)) {
    cases += 1;
    for (const label of counts) totals.set(label, (totals.get(label) ?? 0) + 1);
    if (failure === undefined || ++failures > maxFailuresShown) continue;
    console.log(`  FAILED: ${failure}`);
    console.log(`  To reproduce: ${invocation} ${name}${seed === undefined ? '' : ` --seed ${seed}`}`);
  }
  for (const label of [...totals.keys()].sort())
    console.log(`${String(totals.get(label)).padStart(7)} ${label}`);
  const passed = cases - failures;
  for (const [label, per100Seeds] of Object.entries(check.minCounts)) {
    const [count, min] = [totals.get(label) ?? 0, Math.ceil((per100Seeds * seeds.length) / 100)];
    if (count >= min) continue;
    const shortfall = `“${label}” was counted ${count} times, and should be at least ${min}`;
    if (seeds.length >= minRunsToEnforceCounts) {
      failures += 1;
      console.log(`  FAILED: The check tested too little: ${shortfall}.`);
      console.log(`  To reproduce: ${invocation} ${name} ${seedOption}`);
    } else if (failures === 0) {
      console.log(`  Warning: ${shortfall}. Use --runs ${minRunsToEnforceCounts} or more.`);
    }
  }
  console.log(`  ${passed} passed, ${failures} failed\n`);
  return failures === 0;
}

// An early exit must not look like a pass.
process.exitCode = 1;
const failed = names.filter((name) => {
  try {
    return !runCheck(name);
  } catch (error) {
    if (error instanceof GoSetupError) exitWithUsageError(error.message);
    console.log('  FAILED: The check stopped with an error.', error);
    console.log(`  To reproduce: ${invocation} ${name} ${seedOption}\n`);
    return true;
  }
});
console.log(failed.length === 0 ? 'All checks passed.' : `Failed checks: ${failed.join(', ')}.`);
if (failed.length === 0) process.exitCode = 0;
