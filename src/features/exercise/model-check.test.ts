import { expect, it } from 'vitest';
import { modelCheck } from '../../systems/harness/index.ts';
import type { RunEvent } from '../../grading/sandbox/runner-types.ts';
import { startModelCheck, type ModelCheckReport } from './model-check.ts';

const exercise = 'beyond-the-log/fencing';
const finished: RunEvent = { kind: 'ended', end: { status: 'finished', ms: 1 } };

function resultsOf(...events: RunEvent[]): (ModelCheckReport | string)[] {
  const results: (ModelCheckReport | string)[] = [];
  startModelCheck(
    exercise,
    { [exercise]: '' },
    (_, onEvent) => {
      events.forEach(onEvent);
      return { stop: () => {} };
    },
    (result) => results.push(result),
  );
  return results;
}

it('returns the shortest counterexample, and ignores malformed results', () => {
  class PriceDatabase {
    read = () => 'rejected';
  }
  const result = modelCheck(exercise, { PriceDatabase });
  const counterexample = result.counterexample!;
  expect(
    resultsOf({ kind: 'result', value: counterexample }, { kind: 'result', value: result }, finished),
  ).toEqual([{ ...result, counterexample }]);
});

it('reports an exit without a result', () => {
  expect(resultsOf(finished)).toEqual([
    'Your code exited before the model checker finished. Click Check to try again.',
  ]);
});
