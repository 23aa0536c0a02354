import { runAnswer, scenarioOf, systems } from '../../src/systems/harness/index.ts';
import { hunts } from '../../src/systems/raft/hunts/index.ts';
import { readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { openWorkers } from '../../src/grading/sandbox/process/workers.ts';
import { runText } from '../../src/systems/registry.ts';
import type { Time, Trace } from '../../src/sim/index.ts';
import { exerciseOf } from '../../src/features/cluster-lab/hunt.ts';
import { readExamples } from './examples.ts';
import { readScenarios } from './scenarios.ts';

/** A run that a reader of the course sees, and the time up to which it is recorded. */
export interface DrawnRun {
  readonly trace: Trace;
  readonly until: Time;
}

/** Every scenario of the course, every solved hunt, and the system of every exercise with all of its faults, by name. */
export const storedRuns = (): readonly (readonly [name: string, run: () => DrawnRun])[] => [
  ...readScenarios()
    .filter(({ path }) => !path.includes('demo'))
    .map(({ path, text }) => [path, () => runOf(text)] as const),
  ...hunts.map((hunt) => [exerciseOf(hunt), () => runOf(readReferenceSolution(exerciseOf(hunt), root))] as const),
  ...systems.map((own) => {
    const all = own.faults.map(() => true);
    return [
      own.exercise,
      () => ({ trace: runAnswer(own.exercise, {}, scenarioOf(own, all)).trace, until: 0 }),
    ] as const;
  }),
];

const runOf = (text: string): DrawnRun => {
  const { trace, scenario } = runText(text);
  return { trace, until: scenario.until ?? 0 };
};

/** The runs that the live examples print. It starts each of these programs, so it takes seconds. */
export async function printedRuns(): Promise<readonly (readonly [name: string, run: DrawnRun])[]> {
  const workers = await openWorkers();
  const found: (readonly [string, DrawnRun])[] = [];
  for (const { files, entry, sources } of readExamples()) {
    if (!Object.values(files).some((text) => /\btrace\b/.test(text))) continue;
    for (const message of await workers.run(files, entry))
      if (message.say === 'trace') found.push([sources[0]!, { trace: message.trace, until: 0 }]);
  }
  return found;
}
