import { formatCheckResult, runToCompletion } from '../../src/sim/index.ts';
import { describe, expect, it } from 'vitest';
import {
  defaultScenarioOf,
  descriptionOf,
  exerciseSystemOf,
  runSolution,
  scenarioOf,
  shrinkSolutionRun,
  systems,
} from '../../src/systems/harness/index.ts';
import { runScenarioInSandbox, type ScenarioRunResult } from '../../src/features/exercise/run-scenario.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { readReferenceSolution, readStub } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { linkToCounterexample } from '../../src/features/exercise/counterexample.ts';
import { readRunHash } from '../../src/features/exercise/run-link.ts';
import { simulationFeedback } from '../../src/features/exercise/simulation-feedback.ts';
import { evaluateSolution } from './simulate-solution.ts';
import { pathsIn, loadPatchableSolution, replaceAtPath, type PropertyPath } from './patchable-solution.ts';
import { cachedTest } from './cached.ts';
import { createNodeProgramRunner } from '../../src/features/cli/node-program-runner.ts';

const misbehaviors: Readonly<Record<string, readonly [() => unknown, RegExp]>> = {
  'throws a string': [
    () => {
      throw 'no';
    },
    / threw .*: no$/,
  ],
  'throws an object': [
    () => {
      throw { code: 5 };
    },
    / threw .*: {code=5}$/,
  ],
  'reads the clock': [() => Date.now(), / called Date\.now\. /],
  'generates a random number': [() => Math.random(), / called Math\.random\. /],
};

describe.each(systems.map((system) => [system.exercise, system] as const))(
  'a solution to %s',
  { tags: 'sampled' },
  (exercise, system) => {
    const cachedCheck = (name: string, check: () => Promise<void>) => {
      const sources = [`test/exercises/${exercise}`, 'test/course/corrupt-results.test.ts'];
      return cachedTest(`own-results-${name}-${exercise}`, sources, check);
    };

    it('that returns a malformed result fails with a message instead of crashing', () =>
      cachedCheck('shapes', async () => {
        const { parts, failureWith } = await loadPatchableSolution(system);
        expect(parts, 'The system reports no fallback for the starter code').not.toEqual([]);
        for (const part of parts) {
          const paths = new Set<string>();
          failureWith(part, (original) => {
            const result = original();
            for (const path of pathsIn(result)) paths.add(JSON.stringify(path));
            return result;
          });
          for (const path of paths)
            for (const value of [undefined, 'text', null, ...(path === '[]' ? [Promise.resolve()] : [])]) {
              // An error that the simulator doesn't turn into a message propagates and fails the test.
              const message = failureWith(part, (original) =>
                replaceAtPath(original(), JSON.parse(path) as PropertyPath, value),
              );
              if (value instanceof Promise)
                expect(message).toMatch(new RegExp(`^(${part}|step) returned a promise. `));
            }
        }
      }));

    // Aeron services get only the first two cases: each member has its own clock, so the invariants detect
    // nondeterminism as divergence. So does the Raft project, whose clock and random numbers are simulated.
    const applicable = Object.entries(misbehaviors).slice(
      0,
      /^aeron|from-scratch$/.test(exercise) ? 2 : undefined,
    );
    it.each(applicable)('that %s fails with a message', (name, [misbehave, pattern]) =>
      cachedCheck(name, async () => {
        const { parts, failureWith } = await loadPatchableSolution(system);
        for (const part of parts) {
          let isCalled = false;
          const message = failureWith(part, () => {
            isCalled = true;
            return misbehave();
          });
          if (isCalled) expect(message, part).toMatch(pattern);
        }
      }),
    );
  },
);

it('an infinite loop in a solution is stopped in the worker and reported with its line', async () => {
  const exercise = 'total-ordering/sequencer';
  const answers = { [exercise]: 'export function onRequest() {\n  for (;;);\n}\n' };
  const run = await createNodeProgramRunner();
  const result = await new Promise<ScenarioRunResult | string>((resolve) =>
    runScenarioInSandbox(exercise, answers, scenarioOf(exerciseSystemOf(exercise), []), run, resolve),
  );
  expect(formatCheckResult((result as ScenarioRunResult).run.checkResult)).toMatch(
    /^Broken: sequencer threw .* The loop on line 2 ran for more than 1 second without finishing\. \(sequencer\.ts, line 2\)$/,
  );
});

it('reports a value that the simulator can’t store without naming the model’s fields', async () => {
  const exercise = 'total-ordering/quorum-commit';
  const text = readReferenceSolution(exercise, repoRoot).replace(
    /commitPosition\(\): number \{/,
    '$& return;',
  );
  const run = runSolution(exercise, await evaluateSolution(text), scenarioOf(exerciseSystemOf(exercise), []));
  for (const report of [run.checkResult, run.trace.events.at(-1)])
    expect(report).toMatchObject({
      message: expect.stringMatching(
        /^The simulation stopped after commitPosition returned undefined\. It can store only JSON values, but the result is undefined\.$/,
      ),
    });
});

it('neither blames valid JSON nor offers a diagram if our model fails on a wrong reply', async () => {
  const exercise = 'raft/append-entries';
  const code = readStub(exercise, repoRoot).replace(
    'follower.log = follower.log.slice(0, prevLogIndex);',
    '',
  );
  const solution = await evaluateSolution(code);
  const run = runToCompletion(
    shrinkSolutionRun(exercise, solution, defaultScenarioOf(exerciseSystemOf(exercise))),
  )!;
  expect(formatCheckResult(run.checkResult)).toMatch(/stopped after handleAppendEntries returned \{.*\}\.$/);
  const current = { exercise, code, isShared: false, description: descriptionOf(exercise) };
  expect(simulationFeedback({ kind: 'counterexample', run, code }, current)).toBeUndefined();
});

describe('a buggy solution on the command line', () => {
  const exercise = 'raft/request-vote';
  const buggy = readBuggySolutions(exercise, repoRoot).find(
    ({ name }) => name === 'votes-for-every-good-log',
  )!.text;

  it('gets only a link to a run in which it fails', async () => {
    const result = await linkToCounterexample(
      exercise,
      { [exercise]: buggy },
      await createNodeProgramRunner(),
    );
    const [text, hash] = result!.split(`: /exercises/${exercise}/`);
    expect(text).toBe('See a separate simulation of your code');
    const { scenario } = await readRunHash(hash!);
    expect(runSolution(exercise, await evaluateSolution(buggy), scenario!).checkResult.kind).toBe('violated');
  });

  it.each([
    ['capstone/fault-injection', 'switches-to-the-newest-fee-rule', false],
    ['raft/from-scratch', 'forgets-its-disk', true],
  ])(
    'links to a run without a marked value only if its diagram is literal: %s',
    async (exercise, bug, hasLink) => {
      const { text } = readBuggySolutions(exercise, repoRoot).find(({ name }) => name === bug)!;
      const scenario = defaultScenarioOf(exerciseSystemOf(exercise));
      expect(runSolution(exercise, await evaluateSolution(text), scenario).checkResult.kind).toBe('violated');
      const link = await linkToCounterexample(
        exercise,
        { [exercise]: text },
        await createNodeProgramRunner(),
      );
      expect(link !== undefined).toBe(hasLink);
    },
  );

  it('has no counterexample if the invariants hold, or if it does not compile', async () => {
    const run = await createNodeProgramRunner();
    for (const text of [readReferenceSolution(exercise, repoRoot), 'export function {'])
      expect(await linkToCounterexample(exercise, { [exercise]: text }, run)).toBeUndefined();
  });
});
