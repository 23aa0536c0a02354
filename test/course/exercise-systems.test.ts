import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  exerciseSystemOf,
  runWithoutFaults,
  runAnswer,
  shrinkSolutionRun,
  systems,
  defaultScenarioOf,
} from '../../src/systems/harness/index.ts';
import {
  generateExerciseRegistry,
  readReferenceSolution,
  readStub,
} from '../../src/grading/cli/catalogue.ts';
import { root } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { runToCompletion } from '../../src/sim/index.ts';
import { readBuggySolutions, readVariants } from '../../src/grading/cli/solution-patches.ts';
import { combinationsOf, exportsOf, firstFaultsOf, tryOut } from './own.ts';
import { cachedTest } from './cached.ts';

/** Mistakes that the learner sees at once, with the faults that are on at first, and what the run says. */
function shownBy(exercise: string): readonly (readonly [mistake: string, sentence: string])[] {
  const file = `test/exercises/${exercise}/system.json`;
  return existsSync(`${root}/${file}`)
    ? Object.entries(JSON.parse(readText(`${root}/${file}`)) as Record<string, string>)
    : [];
}

/**
 * Each combination of faults gets its own seed. `LOCKSTEP_SEEDS_OF_EACH=500` tries as many of each as a new system must pass.
 */
const seedsOfEach = Number(process.env['LOCKSTEP_SEEDS_OF_EACH'] ?? 1);

describe.each(systems.map((own) => [own.exercise, own] as const))('the system of %s', (exercise, own) => {
  const answers = { solution: readReferenceSolution(exercise, root), 'empty file': '' };

  it.each(Object.entries(answers))('keeps its promise under all faults, with the %s', (name, text) =>
    cachedTest(
      `own-${exercise}-${name}-${seedsOfEach}`,
      [`test/exercises/${exercise}`, 'test/course/exercise-systems.test.ts'],
      async () => {
        const answer = await exportsOf(text);
        for (const [nth, faults] of combinationsOf(own).entries())
          for (let seed = nth * seedsOfEach + 1; seed <= (nth + 1) * seedsOfEach; seed++) {
            const { sentence } = tryOut(own, answer, faults, seed);
            expect(sentence, `seed ${seed}, ${faults.map(({ name }) => name).join(', ')}`).toBeNull();
          }
      },
    ),
  );

  it('takes from the reference only what the learner has not written', async () => {
    const lentTo = async (text: string) => tryOut(own, await exportsOf(text), own.faults, 1).lent;
    expect(await lentTo(answers.solution)).toEqual([]);
    const lent = await lentTo(readStub(exercise, root));
    expect(lent, 'Pass what the answer exports through withReference.').not.toEqual([]);
    expect(lent).toEqual([...new Set(lent)]);
  });

  const shown = shownBy(exercise);
  it('shows a mistake', () => {
    expect(
      shown,
      `Write test/exercises/${exercise}/system.json: a mistake, and what the run says of it.`,
    ).not.toEqual([]);
  });

  it.each(shown)('shows the mistake %s at once', async (name, sentence) => {
    const mistake = readBuggySolutions(exercise, root).find((each) => each.name === name);
    if (!mistake) throw new Error(`system.json names ${name}, which is not in mistakes.diff.`);
    const said = tryOut(own, await exportsOf(mistake.text), firstFaultsOf(own)).sentence;
    expect(said ?? 'The run kept its promise.', 'Change the scenario, its faults or system.json.').toContain(
      sentence,
    );
  });
});

describe.each(systems.map((own) => [own.exercise, own] as const))('the page of %s', (exercise, own) => {
  it('first shows how far the system gets without the learner’s code', async () => {
    const { lent } = runWithoutFaults(exercise, await exportsOf(readStub(exercise, root)));
    expect(lent).toHaveLength(1);
    expect(readReferenceSolution(exercise, root)).toContain(lent[0]);
  });

  it('repeats the shortest run that breaks a mistake until the code holds, and every right answer does', () =>
    cachedTest(
      `own-crime-${exercise}`,
      [`test/exercises/${exercise}`, 'test/course/exercise-systems.test.ts'],
      async () => {
        const [name] = shownBy(exercise)[0]!;
        const mistake = readBuggySolutions(exercise, root).find((each) => each.name === name)!;
        const crime = runToCompletion(
          shrinkSolutionRun(exercise, await exportsOf(mistake.text), defaultScenarioOf(own)),
        )!;
        expect(crime.judgement.kind, name).toBe('broken');
        const right = [
          { name: 'solution', text: readReferenceSolution(exercise, root) },
          ...readVariants(exercise, root),
        ];
        for (const { name, text } of right) {
          const { judgement } = runAnswer(exercise, await exportsOf(text), crime.scenario);
          expect(judgement, `${name}, in the run:\n${crime.scenario}`).toEqual({ kind: 'kept' });
        }
      },
    ));
});

it('the generated registry lists every system.ts and model-check.ts', () => {
  const { path, text } = generateExerciseRegistry(root);
  expect(readText(path), 'Write it with: npm run maintain -- stubs').toBe(text);
});

it('the auction house shows a service that ignores its timers', async () => {
  const exercise = 'aeron-cluster/auction-timers';
  const solution = readReferenceSolution(exercise, root);
  const ignores = solution.replace(/(onTimerEvent\([^)]*\): void \{)/, '$1 if (correlationId >= 0) return;');
  const own = exerciseSystemOf(exercise);
  expect(tryOut(own, await exportsOf(ignores), firstFaultsOf(own)).sentence).toMatch(/auction 1 ends at/);
});
