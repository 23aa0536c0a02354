import { expect, it } from 'vitest';
import { runToCompletion } from '../../../sim/index.ts';
import { huntNamed } from './hunts.ts';
import { isSolved, runHunt } from './run-hunt.ts';
import { minimizeSolution, describeMinimization } from './minimize.ts';

const lighthouse = huntNamed('lighthouse');
const describeMinimized = (text: string, maxAttempts?: number) => {
  const result = runToCompletion(minimizeSolution(lighthouse, text, maxAttempts));
  return result && describeMinimization(result);
};

const fourActions = 'fire election of n1\nat 5ms fire election of n3\nat 12ms crash n2\nrestart n2';
const nineActions = `client c1 sends set x 1 to n1\n${fourActions}
at 200ms cut n1 -> n3
at 300ms heal everything
client c2 sends get x to n2
at 400ms crash n3`;

it('reports how many of a solution’s actions are needed', () => {
  expect(describeMinimized(`${nineActions}\nuntil 1s`)).toBe('Your scenario has 9 actions. It only needs 4.');
});

it('reports that all are needed only if the search finished', () => {
  expect(describeMinimized(`${fourActions}\nuntil 1s`)).toBe(
    'Your scenario has 4 actions, and all of them are needed.',
  );
  expect(describeMinimized(`${fourActions}\nuntil 1s`, 3)).toBe(
    'Your scenario has 4 actions. We didn’t find a shorter one.',
  );
  const shorter = fourActions.split('\n').map((_, at) => fourActions.split('\n').toSpliced(at, 1).join('\n'));
  for (const text of shorter) {
    const runs = runHunt(lighthouse, `${text}\nuntil 1s`);
    expect('buggy' in runs && isSolved(runs), text).toBe(false);
  }
});

it('reports a minimum only for a single action', () => {
  const result = runToCompletion(minimizeSolution(huntNamed('sluice'), 'partition n1 n2 | n3 n4\nuntil 1s'));
  expect(describeMinimization(result!)).toBe('Your scenario has 1 action, which is the minimum.');
});

it('returns null for a scenario that doesn’t solve the hunt', () => {
  expect(describeMinimized('fire election of n1\nuntil 1s')).toBeNull();
  expect(describeMinimized('fire')).toBeNull();
});
