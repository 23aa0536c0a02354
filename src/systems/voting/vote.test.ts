import { expect, it } from 'vitest';
import { vote } from './vote.ts';

const reports = <State>(...states: readonly State[]) =>
  states.map((state, nth) => ({ replica: nth + 1, position: 3, state }));
const agreed = { outcome: 'majority', position: 3, lagging: [] };

it('votes on states of any kind', () => {
  expect(vote(reports(7, 8, 8))).toEqual({ ...agreed, state: 8, suspects: [1] });
  expect(vote(reports({ a: [1] }, { a: [1] }, { a: [2] }))).toEqual({
    ...agreed,
    state: { a: [1] },
    suspects: [3],
  });
  expect(vote(reports('a', 'b'))).toEqual({ outcome: 'no-majority', lagging: [] });
});
