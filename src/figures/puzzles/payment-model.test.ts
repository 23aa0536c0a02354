import { expect, it } from 'vitest';
import { findCounterexample } from '../../sim/model-check/bfs.ts';
import { createStateSpace } from '../../sim/model-check/state-space.ts';
import { createPathCounter } from '../../sim/model-check/count-paths.ts';
import { paymentModel, noDuplicateCheck, duplicateCheckById } from './payment-model.ts';

const twice = { months: 2, copies: 1 };

it.each([
  ['without a rule', paymentModel(noDuplicateCheck), 3, 8, 15],
  ['without a rule, and with a second payment', paymentModel(noDuplicateCheck, twice), 3, 4_564, 4_964],
  ['that remembers what it has paid', paymentModel(duplicateCheckById, twice), Infinity, 0, 4_964],
  ['that remembers it in memory, and crashes', paymentModel(duplicateCheckById, { crashes: 1 }), 4, 22, 80],
])('a bank %s', (_, rules, stepsToViolation, violating, all) => {
  const space = createStateSpace(rules);
  expect(createPathCounter(space).count(space.start)).toEqual({ all, violating, stepsToViolation });
});

it('pays twice if a response is lost', () => {
  const { counterexample } = findCounterexample(createStateSpace(paymentModel(noDuplicateCheck)));
  expect(counterexample!.actions.map(({ kind }) => kind)).toEqual(['deliver', 'lose', 'deliver']);
});
