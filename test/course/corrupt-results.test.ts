import { formatCheckResult } from '../../src/sim/index.ts';
import { describe, expect, it } from 'vitest';
import { exerciseSystemOf, runAnswer, scenarioOf, systems } from '../../src/systems/harness/index.ts';
import { runScenarioInSandbox, type ScenarioRunResult } from '../../src/features/exercise/run-scenario.ts';
import { readBuggySolutions } from '../../src/grading/cli/solution-patches.ts';
import { readReferenceSolution } from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { describeCounterexample } from '../../src/features/exercise/counterexample.ts';
import { readRunHash } from '../../src/features/exercise/run-link.ts';
import { exportsOf } from './own.ts';
import { pathsIn, replaceable, spoil, type Path } from './own-results.ts';
import { cachedTest } from './cached.ts';
import { openRunner } from '../../src/features/cli/program-runner.ts';

const misbehaviours: Readonly<Record<string, readonly [() => unknown, RegExp]>> = {
  'throws a text': [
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
  'draws a random number': [() => Math.random(), / called Math\.random\. /],
};

describe.each(systems.map((own) => [own.exercise, own] as const))('an answer to %s', (exercise, own) => {
  const proof = (name: string, prove: () => Promise<void>) => {
    const sources = [`test/exercises/${exercise}`, 'test/course/corrupt-results.test.ts'];
    return cachedTest(`own-results-${name}-${exercise}`, sources, prove);
  };

  it('that returns something else ends its run with a sentence, and not the page', () =>
    proof('shapes', async () => {
      const { parts, sentenceWith } = await replaceable(own);
      for (const part of parts) {
        const paths = new Set<string>();
        sentenceWith(part, (right) => {
          const result = right();
          for (const path of pathsIn(result)) paths.add(JSON.stringify(path));
          return result;
        });
        for (const path of paths)
          for (const value of [undefined, 'text', null, ...(path === '[]' ? [Promise.resolve()] : [])]) {
            // Throws what is no sentence.
            const said = sentenceWith(part, (right) => spoil(right(), JSON.parse(path) as Path, value));
            if (value instanceof Promise)
              expect(said).toMatch(new RegExp(`^(${part}|step) returned a promise. `));
          }
      }
    }));

  // Each member of a cluster has a clock of its own, and the invariants show the difference.
  const possible = Object.entries(misbehaviours).slice(0, exercise.startsWith('aeron') ? 2 : undefined);
  it.each(possible)('that %s ends its run with a sentence', (name, [misbehave, sentence]) =>
    proof(name, async () => {
      const { parts, sentenceWith } = await replaceable(own);
      for (const part of parts) {
        let isCalled = false;
        const said = sentenceWith(part, () => {
          isCalled = true;
          return misbehave();
        });
        if (isCalled) expect(said, part).toMatch(sentence);
      }
    }),
  );
});

it('an answer that never ends is stopped in the worker, and the run names its loop', async () => {
  const exercise = 'state-machines/majority-vote';
  const answers = { [exercise]: 'export function vote() {\n  for (;;);\n}\n' };
  const run = await openRunner();
  const told = await new Promise<ScenarioRunResult | string>((resolve) =>
    runScenarioInSandbox(exercise, answers, scenarioOf(exerciseSystemOf(exercise), []), run, resolve),
  );
  expect(formatCheckResult((told as ScenarioRunResult).run.judgement)).toMatch(
    /^Broken: voter threw .* The loop on line 2 ran for more than 1 second without finishing\.$/,
  );
});

describe('a wrong answer on the command line', () => {
  const exercise = 'raft/grant-vote';
  const wrong = readBuggySolutions(exercise, root).find(({ name }) => name === 'votes-for-every-good-log')!.text;

  it('is told as its shortest run, with a link to this run', async () => {
    const told = await describeCounterexample(exercise, { [exercise]: wrong }, await openRunner());
    const [text, hash] = told!.split(`\nSee this run on a timeline: /exercises/${exercise}/`);
    expect(text).toBe(`In the simulation: n2 voted twice in term 1: for n2, and for n1.
Minimal reproduction:
  n1’s election timer fires
  n2’s election timer fires`);
    const { scenario } = await readRunHash(hash!);
    expect(runAnswer(exercise, await exportsOf(wrong), scenario!).judgement.kind).toBe('broken');
  });

  it('has no run if its system keeps the promise, or if it does not compile', async () => {
    const run = await openRunner();
    for (const text of [readReferenceSolution(exercise, root), 'export function {'])
      expect(await describeCounterexample(exercise, { [exercise]: text }, run)).toBeUndefined();
  });
});
