import { beforeAll, describe, expect, it } from 'vitest';
import { createNodeProgramRunner } from '../../src/features/cli/node-program-runner.ts';
import { evaluateCall } from '../../src/features/exercise/evaluate-call.ts';
import type { SandboxProgramRunner } from '../../src/features/exercise/run-in-sandbox.ts';
import { runScenarioInSandbox, type ScenarioRunResult } from '../../src/features/exercise/run-scenario.ts';
import { readReferenceSolution, readStub } from '../../src/catalogue/catalogue.ts';
import { readBuggySolutions } from '../../src/catalogue/solution-patches.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import {
  defaultScenarioOf,
  exerciseSystemOf,
  runSolution,
  type ScenarioRunOptions,
} from '../../src/systems/harness/index.ts';

/** Runs the page's generated entry files in the real sandbox, because the type checker can't see their imports. */

const exercise = 'raft/request-vote';
let run: SandboxProgramRunner;
beforeAll(async () => {
  run = await createNodeProgramRunner();
});

describe('a scenario', () => {
  const scenario = defaultScenarioOf(exerciseSystemOf(exercise));
  const runScenario = async (solution: string, options: ScenarioRunOptions) => {
    const result = await new Promise<ScenarioRunResult | string>((resolve) =>
      runScenarioInSandbox(exercise, { [exercise]: solution }, scenario, run, resolve, options),
    );
    if (typeof result === 'string') throw new Error(result);
    return result.run;
  };

  it('ends at the first unimplemented function with stopAtTodo', async () => {
    const stopped = await runScenario(readStub(exercise, repoRoot), { stopAtTodo: true });
    expect(stopped.fallbacks).toHaveLength(1);
    expect(stopped.trace.events.at(-1)).toMatchObject({ kind: 'error', isUnfinished: true });
    expect(stopped).not.toHaveProperty('referenceTrace');
  });

  it('otherwise continues with the reference solution’s function', async () => {
    const { trace, checkResult } = await runScenario(readStub(exercise, repoRoot), {});
    expect(checkResult.kind).toBe('ok');
    expect(trace.events).toHaveLength(runSolution(exercise, {}, scenario).trace.events.length);
  });

  it('runs a finished solution to the end with stopAtTodo', async () => {
    const finished = await runScenario(readReferenceSolution(exercise, repoRoot), { stopAtTodo: true });
    expect(finished).toMatchObject({ checkResult: { kind: 'ok' }, fallbacks: [] });
  });

  it('compares a run that violates an invariant with the reference solution’s', async () => {
    const { text } = readBuggySolutions(exercise, repoRoot).find(
      ({ name }) => name === 'votes-for-every-good-log',
    )!;
    const failed = await runScenario(text, {});
    expect(failed.checkResult.kind).toBe('violated');
    expect(failed.referenceTrace?.events).toHaveLength(
      runSolution(exercise, {}, scenario).trace.events.length,
    );
  });
});

describe('a call that the reader typed', () => {
  const reference = 'export const size = (list: number[]) => list.length;';
  const evaluate = (solution: string, call: string) =>
    new Promise<string>((resolve) =>
      evaluateCall(exercise, { [exercise]: solution }, reference, call, run, resolve),
    );

  it('gives each solution its own arguments', async () => {
    const modifying = 'export const size = (list: number[]) => list.splice(0).length;';
    expect(await evaluate(modifying, 'size([7, 8])')).toEqual(await evaluate(reference, 'size([7, 8])'));
  });

  it('shows a result that differs from the reference solution’s', async () => {
    expect(await evaluate('export const size = () => 41;', 'size([7, 8])')).toBe(
      'Your code returns `41`. The reference solution returns `2`.',
    );
  });

  it('can use the solution’s exports in its arguments', async () => {
    expect(await evaluate(reference, 'size([size([])])')).toBe(
      'Your code returns `1`, like the reference solution.',
    );
  });

  it('is rejected if the exercise has no such function', async () => {
    expect(await evaluate(reference, 'length([])')).toMatch(/^`length` isn’t an exported function\. Enter/);
  });

  it('is rejected if its arguments have an error', async () => {
    expect(await evaluate(reference, 'size(list)')).toBe(
      'The arguments of this call have an error: `list is not defined`.',
    );
  });

  it('can call a function that only the learner exports', async () => {
    expect(await evaluate('export const half = (n: number) => n / 2;', 'half(8)')).toBe(
      'Your code returns `4`.',
    );
  });
});
