import { describe, expect, it } from 'vitest';
import { runAnswer, scenarioOf, answerSystemOf } from '../../systems/harness/index.ts';
import type { RunEvent, RunRequest } from '../../grading/sandbox/runner.ts';
import { startAnswer, type AnswerRuns } from './run.ts';

const exercise = 'state-machines/majority-vote';
const system = answerSystemOf(exercise);
const scenario = scenarioOf(system, [true, true]);
const reference = runAnswer(exercise, {}, scenario);

describe('a run in the worker', () => {
  const told = (...events: RunEvent[]) => {
    const heard: (AnswerRuns | string)[] = [];
    const requests: RunRequest[] = [];
    startAnswer(
      exercise,
      { [exercise]: 'export const vote = 1;' },
      scenario,
      (request, onEvent) => {
        requests.push(request);
        events.forEach(onEvent);
        return { stop: () => {} };
      },
      (run) => heard.push(run),
    );
    return { heard, requests };
  };
  const finished: RunEvent = { kind: 'ended', end: { how: 'finished', ms: 1 } };

  it('imports the answer under its own name', () => {
    const [request] = told(finished).requests;
    expect(Object.keys(request!.files)).toEqual(['/majority-vote.ts', request!.entry]);
    expect(request!.files[request!.entry]).toContain("from './majority-vote.ts'");
  });

  it('gives the run, without what the learner’s program made of its result', () => {
    const judgement = { kind: 'unknown', sentence: expect.stringContaining('modified the recording') };
    expect(
      told({ kind: 'told', value: { ...reference, judgement: { sentence: 5 }, lent: 7 } }, finished).heard,
    ).toEqual([{ run: { trace: reference.trace, judgement, lent: [] } }]);
  });

  it('adds the shortest one that fails in the same way', () => {
    const judgement = { kind: 'broken', sentence: 'n1 forgot.' };
    const run = { trace: reference.trace, judgement, lent: [] };
    const shortest = { ...run, causes: ['0ms  n1 crashes'], scenario: 'seed 1' };
    const events = [run, shortest].map((value) => ({ kind: 'told', value }) as const);
    expect(told(...events, finished).heard.at(-1)).toEqual({ run, shortest });
  });

  it('says so if there is none', () => {
    expect(told(finished).heard).toEqual([
      'Your code exited before the simulation produced a run. Try again.',
    ]);
  });
});
