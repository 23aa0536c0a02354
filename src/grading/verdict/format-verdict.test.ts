import { expect, it } from 'vitest';
import { formatMilestone, splitTrailingLink } from './format-verdict.ts';

it.each([
  [['passed', 'failed', 'not-run', 'not-run'], 'Milestone 1 (elections): 1 of 2 tests pass'],
  [['passed', 'passed', 'todo', 'todo'], 'Milestone 2 (logs): 0 of 2 tests pass'],
  [['passed', 'not-run', 'passed', 'timed-out'], 'Milestone 2 (logs): 1 of 2 tests pass'],
  [['passed', 'passed', 'passed', 'passed'], undefined],
] as const)('finds the milestone of the results %j', (states, expected) => {
  const tests = states.map((state, at) => ({
    state,
    name: `Milestone ${at < 2 ? '1: elections' : '2: logs'} › test ${at}`,
  }));
  expect(formatMilestone({ tests })).toBe(expected);
});

it('finds no milestone in an ordinary group', () =>
  expect(formatMilestone({ tests: [{ name: 'A leader: › steps down', state: 'failed' }] })).toBeUndefined());

const linkIn = (to: string) => splitTrailingLink({ message: `It failed.\nOpen the run: ${to}` }).link?.to;

it.each(['/lab/#run=1.abc', '/exercises/raft/request-vote/#simulation=1.abc'])(
  'links to %s from a failure',
  (to) => {
    expect(linkIn(to)).toBe(to);
  },
);

it.each(['//evil.example/#a', '/\\evil.example/#a', 'https://evil.example/#a', '/%E0/#a', '/a/..//b#c'])(
  "doesn't link to %s from a failure",
  (to) => expect(linkIn(to)).toBeUndefined(),
);
