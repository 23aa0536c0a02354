import { existsSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  exerciseSystemOf,
  runWithoutFaults,
  runSolution,
  shrinkSolutionRun,
  systems,
  defaultScenarioOf,
} from '../../src/systems/harness/index.ts';
import {
  generateExerciseRegistry,
  readReferenceSolution,
  readBlankStub,
} from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { runToCompletion } from '../../src/sim/index.ts';
import { readBuggySolutions, readVariants } from '../../src/catalogue/solution-patches.ts';
import {
  faultCombinationsOf,
  evaluateSolution,
  defaultFaultsOf,
  simulateSolution,
} from './simulate-solution.ts';
import { cachedTest } from './cached.ts';
import { ownExercises } from './house-style.ts';

/**
 * Reads system.json: the buggy solutions that fail under the default faults, each with part of the expected
 * message.
 */
function expectedViolations(exercise: string): readonly (readonly [mistake: string, sentence: string])[] {
  const file = `test/exercises/${exercise}/system.json`;
  return existsSync(`${repoRoot}/${file}`)
    ? Object.entries(JSON.parse(readText(`${repoRoot}/${file}`)) as Record<string, string>)
    : [];
}

/** Seeds per combination of faults. A new system must pass with `LOCKSTEP_SEEDS_OF_EACH=500`. */
const seedsPerCombination = Number(process.env['LOCKSTEP_SEEDS_OF_EACH'] ?? 1);

describe.each(systems.map((system) => [system.exercise, system] as const))(
  'the system of %s',
  (exercise, system) => {
    const solutions = { solution: readReferenceSolution(exercise, repoRoot), 'empty file': '' };

    it.each(Object.entries(solutions))(
      'keeps its invariants under all faults, with the %s',
      { tags: 'sampled' },
      (name, text) =>
        cachedTest(
          `invariants-${exercise}-${name}-${seedsPerCombination}`,
          [`test/exercises/${exercise}`, 'test/course/exercise-systems.test.ts'],
          async () => {
            const answer = await evaluateSolution(text);
            for (const [index, faults] of faultCombinationsOf(system).entries())
              for (
                let seed = index * seedsPerCombination + 1;
                seed <= (index + 1) * seedsPerCombination;
                seed++
              ) {
                const { message } = simulateSolution(system, answer, faults, seed);
                expect(message, `seed ${seed}, ${faults.map(({ name }) => name).join(', ')}`).toBeNull();
              }
          },
        ),
    );

    it('falls back to the reference only for unfinished functions', async () => {
      const fallbacksFor = async (text: string) =>
        simulateSolution(system, await evaluateSolution(text), system.faults, 1).fallbacks;
      expect(await fallbacksFor(solutions.solution)).toEqual([]);
      const fallbacks = await fallbacksFor(readBlankStub(exercise, repoRoot));
      expect(fallbacks, 'Pass the solution’s exports through withReferenceFallback.').not.toEqual([]);
      expect(fallbacks).toEqual([...new Set(fallbacks)]);
    });

    const violations = expectedViolations(exercise);
    it.runIf(ownExercises.includes(exercise))('lists a bug in system.json', () => {
      expect(
        violations,
        `Write test/exercises/${exercise}/system.json: the name of a bug, and the violation that it causes.`,
      ).not.toEqual([]);
    });

    it.each(violations)('exposes the bug %s with the default faults', async (name, sentence) => {
      const bug = readBuggySolutions(exercise, repoRoot).find((each) => each.name === name);
      if (!bug) throw new Error(`system.json names ${name}, which is not in mistakes.diff.`);
      const message = simulateSolution(
        system,
        await evaluateSolution(bug.text),
        defaultFaultsOf(system),
      ).message;
      expect(
        message ?? 'No invariant was violated.',
        'Change the scenario, its faults or system.json.',
      ).toContain(sentence);
    });
  },
);

describe.each(systems.map((system) => [system.exercise, system] as const))(
  'the page of %s',
  { tags: 'sampled' },
  (exercise, system) => {
    it('first shows how far the system gets without the learner’s code', async () => {
      const { fallbacks } = runWithoutFaults(
        exercise,
        await evaluateSolution(readBlankStub(exercise, repoRoot)),
      );
      expect(fallbacks).toHaveLength(1);
      expect(readReferenceSolution(exercise, repoRoot)).toContain(fallbacks[0]);
    });

    it.runIf(expectedViolations(exercise).length > 0)(
      'shrinks a bug to a counterexample that every correct solution passes',
      () =>
        cachedTest(
          `counterexample-${exercise}`,
          [`test/exercises/${exercise}`, 'test/course/exercise-systems.test.ts'],
          async () => {
            const [name] = expectedViolations(exercise)[0]!;
            const bug = readBuggySolutions(exercise, repoRoot).find((each) => each.name === name)!;
            const counterexample = runToCompletion(
              shrinkSolutionRun(exercise, await evaluateSolution(bug.text), defaultScenarioOf(system)),
            )!;
            expect(counterexample.checkResult.kind, name).toBe('violated');
            const correctSolutions = [
              { name: 'solution', text: readReferenceSolution(exercise, repoRoot) },
              ...readVariants(exercise, repoRoot),
            ];
            for (const { name, text } of correctSolutions) {
              const { checkResult } = runSolution(
                exercise,
                await evaluateSolution(text),
                counterexample.scenario,
              );
              expect(checkResult, `${name}, in the run:\n${counterexample.scenario}`).toEqual({
                kind: 'ok',
              });
            }
          },
        ),
    );
  },
);

it('the generated registry lists every system.ts and model-check.ts', () => {
  const { path, text } = generateExerciseRegistry(repoRoot);
  expect(readText(path), 'Write it with: npm run maintain -- generate stubs').toBe(text);
});

it('the auction house shows a service that ignores its timers', async () => {
  const exercise = 'aeron-cluster/auction-timers';
  const solution = readReferenceSolution(exercise, repoRoot);
  const ignores = solution.replace(/(onTimerEvent\([^)]*\): void \{)/, '$1 if (correlationId >= 0) return;');
  const system = exerciseSystemOf(exercise);
  expect(simulateSolution(system, await evaluateSolution(ignores), defaultFaultsOf(system)).message).toMatch(
    /timers differ after TimerEvent: member \d has no timer/,
  );
});

it('no client overlaps its requests in a correct run of append-entries', () => {
  const exercise = 'raft/append-entries';
  const { trace } = runSolution(exercise, {}, defaultScenarioOf(exerciseSystemOf(exercise)));
  for (const client of trace.clients) {
    const calls = trace.events.filter(
      (event) => (event.kind === 'invoke' || event.kind === 'return') && event.node === client,
    );
    expect(calls.map(({ kind }) => kind).join(' '), client).toMatch(/^(invoke return ?)+$/);
  }
});
