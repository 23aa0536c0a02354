import { describe, expect, it } from 'vitest';
import { modelCheckSpecs, stateSpaceOf, modelCheck } from '../../src/systems/harness/model-check.ts';
import { replayStateSpacePath } from '../../src/systems/harness/replay-counterexample.ts';
import { readBuggySolutions, readVariants } from '../../src/catalogue/solution-patches.ts';
import { readReferenceSolution, readBlankStub } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import type { ModelAction } from '../../src/sim/model-check/global-state.ts';
import { stateOf } from '../../src/sim/trace/node-states.ts';
import { startModelCheck, type ModelCheckReport } from '../../src/features/exercise/model-check.ts';
import { evaluateSolution } from './simulate-solution.ts';
import { cachedTest } from './cached.ts';
import { ownExercises } from './house-style.ts';
import misses from './model-check-misses.json' with { type: 'json' };
import { createNodeProgramRunner } from '../../src/features/cli/node-program-runner.ts';

/** How many states the model checker explores for each reference solution. */
const expectedStates: Readonly<Record<string, number>> = {
  'beyond-the-log/fencing': 9_779,
  'raft/append-entries': 12_551,
  'raft/request-vote': 10_201,
  'raft/persist-before-reply': 4_451,
  'raft/run-election': 4_142,
  'total-ordering/idempotent-consumer': 4_646,
  'total-ordering/in-order-delivery': 7_339,
  'total-ordering/sequencer': 16_498,
};

/** The buggy solutions that cause no violation within the model's bounds. Only the exercise's suite catches them. */
const expectedMisses: Readonly<Record<string, readonly string[]>> = misses;

describe.each(modelCheckSpecs.map((spec) => [spec.exercise, spec] as const))(
  'model checking %s',
  { tags: 'sampled' },
  (exercise, spec) => {
    const prove = (name: string, prove: () => Promise<void>) =>
      cachedTest(
        `model-check-${name}-${exercise}`,
        [`test/exercises/${exercise}`, 'test/course/model-check-misses.json'],
        prove,
      );
    const isOwn = ownExercises.includes(exercise);

    it('finds no violation in the reference solution', () =>
      prove('right', async () => {
        const solution = await evaluateSolution(readReferenceSolution(exercise, repoRoot));
        const report = modelCheck(exercise, solution);
        expect(report).toMatchObject({ isComplete: true, fallbacks: [] });
        if (isOwn) expect(report.stateCount).toBe(expectedStates[exercise]);
      }));

    it.each(readVariants(exercise, repoRoot))('finds no violation in the variant $name', ({ name, text }) =>
      prove(name, async () => {
        const report = modelCheck(exercise, await evaluateSolution(text));
        expect(report).toMatchObject({ isComplete: true });
        expect(report.counterexample?.message).toBeUndefined();
      }),
    );

    const bugs = isOwn ? readBuggySolutions(exercise, repoRoot) : [];

    it.runIf(isOwn)('has every bug that model-check-misses.json lists', () => {
      expect(bugs.map(({ name }) => name)).toEqual(expect.arrayContaining([...expectedMisses[exercise]!]));
    });

    it.each(bugs)('catches $name, unless model-check-misses.json lists it', ({ name, text }) =>
      prove(name, async () => {
        const { counterexample } = modelCheck(exercise, await evaluateSolution(text));
        const advice = counterexample
          ? 'is caught. Remove it from'
          : 'isn’t caught. Extend the model, or add it to';
        expect(!counterexample, `${name} ${advice} test/course/model-check-misses.json`).toBe(
          expectedMisses[exercise]!.includes(name),
        );
        if (counterexample) expect(counterexample.message).toMatch(/^\S.{10}/);
      }),
    );

    it('falls back to the reference for unfinished functions', async () => {
      expect(
        modelCheck(exercise, await evaluateSolution(readBlankStub(exercise, repoRoot))).fallbacks,
      ).not.toEqual([]);
    });

    it('reaches the same states as the simulator', () => {
      for (const [index, world] of spec.models({}, () => {}).entries())
        for (let walk = 1; walk <= 20; walk++) {
          const space = stateSpaceOf(world);
          const moves: ModelAction[] = [];
          let at = space.start;
          for (let pick = walk; moves.length < 15; pick = (pick * 31 + 7) % 1009) {
            const possible = space.actions(at);
            if (possible.length === 0) break;
            moves.push(possible[pick % possible.length]!);
            at = space.after(at, moves.at(-1)!);
          }
          const { trace, error } = replayStateSpacePath(world.nodes, space, moves);
          expect(error).toBeUndefined();
          for (const [name, { state }] of Object.entries(at.nodes))
            expect(stateOf(trace, name, Infinity), `world ${index}, walk ${walk}, ${name}`).toEqual(state);
        }
    });
  },
);

it('gives the same result in a worker', async () => {
  const exercise = 'raft/run-election';
  const text = readBuggySolutions(exercise, repoRoot).find(
    ({ name }) => name === 'takes-every-answer-for-a-vote',
  )!.text;
  const run = await createNodeProgramRunner();
  const inWorker = (text: string) =>
    new Promise<ModelCheckReport | string>((resolve) =>
      startModelCheck(exercise, { [exercise]: text }, run, resolve),
    );
  expect(await inWorker(text)).toMatchObject(modelCheck(exercise, await evaluateSolution(text)));
  const reference = readReferenceSolution(exercise, repoRoot);
  expect(await inWorker(reference)).toEqual(modelCheck(exercise, await evaluateSolution(reference)));

  const { counterexample } = (await inWorker(text)) as ModelCheckReport;
  const same = await new Promise<ModelCheckReport | string>((resolve) =>
    startModelCheck(exercise, { [exercise]: reference }, run, resolve, counterexample!.counterexamplePath),
  );
  expect(same).toMatchObject({
    passingReplay: { nodes: counterexample!.trace.nodes, script: counterexample!.counterexamplePath.script },
  });
});
