import type { Script } from '../intervention.ts';
import { printScenario } from '../scenario/print.ts';
import { describeIntervention } from '../scenario/describe-intervention.ts';
import type { ShrinkResult } from './shrink.ts';

/** Describes a failure: what went wrong, which script lines cause it, and a scenario that repeats it on any machine. */
export const describeFailure = (shrunk: ShrinkResult): string =>
  [
    ...describeShrunk(shrunk),
    'To reproduce it, run this scenario in the browser or in Node:',
    ...printScenario(shrunk.scenario)
      .trimEnd()
      .split('\n')
      .map((line) => (line === '' ? '' : `  ${line}`)),
  ].join('\n');

/** What went wrong, and the script lines that cause it. */
export function describeShrunk({ scenario, failure, lines, runs }: ShrinkResult): string[] {
  const steps = describeScript(scenario.script);
  return [
    `With seed ${scenario.seed}: ${failure.message}`,
    steps.length === 0
      ? 'It fails even without any faults.'
      : `Minimal reproduction (${steps.length} of ${lines} lines, found in ${runs} runs):`,
    ...steps,
  ];
}

/** Describes each line of a script, with its time. */
export const describeScript = (script: Script): string[] =>
  script.map(({ at, intervention }) => `  ${`${at}ms`.padStart(7)}  ${describeIntervention(intervention)}`);
