import { describe, expect, it } from 'vitest';
import { runSolution, scenarioOf, exerciseSystemOf } from '../../systems/harness/index.ts';
import type { RunEvent, RunRequest } from '../../grading/sandbox/runner-types.ts';
import { runScenarioInSandbox, type ScenarioRunResult } from './run-scenario.ts';

const exercise = 'total-ordering/sequencer';
const system = exerciseSystemOf(exercise);
const scenario = scenarioOf(system, [true, true]);
const reference = runSolution(exercise, {}, scenario);

describe('a run in the worker', () => {
  const runWithEvents = (...events: RunEvent[]) => {
    const results: (ScenarioRunResult | string)[] = [];
    const requests: RunRequest[] = [];
    runScenarioInSandbox(
      exercise,
      { [exercise]: 'export const vote = 1;' },
      scenario,
      (request, onEvent) => {
        requests.push(request);
        events.forEach(onEvent);
        return { stop: () => {} };
      },
      (run) => results.push(run),
    );
    return { results, requests };
  };
  const finished: RunEvent = { kind: 'ended', end: { status: 'finished', ms: 1 } };

  it('imports the solution under its own name', () => {
    const [request] = runWithEvents(finished).requests;
    expect(Object.keys(request!.files)).toEqual(['/sequencer.ts', request!.entry]);
    expect(request!.files[request!.entry]).toContain("from './sequencer.ts'");
  });

  it('discards the parts of a result that the learner’s code tampered with', () => {
    const checkResult = { kind: 'unknown', message: expect.stringContaining('modified the recording') };
    expect(
      runWithEvents(
        { kind: 'result', value: { ...reference, checkResult: { message: 5 }, fallbacks: 7 } },
        finished,
      ).results,
    ).toEqual([{ run: { trace: reference.trace, checkResult, fallbacks: [] } }]);
  });

  it('adds the shortest run that fails in the same way', () => {
    const checkResult = { kind: 'violated', message: 'n1 forgot.' };
    const run = { trace: reference.trace, checkResult, fallbacks: [] };
    const shortest = { ...run, scenario: 'seed 1' };
    const events = [run, shortest].map((value) => ({ kind: 'result', value }) as const);
    expect(runWithEvents(...events, finished).results.at(-1)).toEqual({ run, shortest });
  });

  it('reports an exit without a run', () => {
    expect(runWithEvents(finished).results).toEqual([
      'Your code exited before the simulation produced a run. Try again.',
    ]);
  });
});
