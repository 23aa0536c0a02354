import { expect, it } from 'vitest';
import { foldHistory } from './fold-history.ts';

const stepsUpTo = (length: number) => Array.from({ length }, (_, at) => `step ${at + 1}`);
const shownOf = (steps: string[]) =>
  foldHistory(steps).flatMap(({ from, to, isFolded }) => (isFolded ? [] : steps.slice(from, to)));

it.each([0, 1, 25])('shows all of %d steps', (length) => {
  expect(shownOf(stepsUpTo(length))).toEqual(stepsUpTo(length));
});

it.each(['CRASH', 'A PAUSES', '`log.append()` throws'])(
  'keeps the start, the end and %s in view',
  (fault) => {
    const steps = stepsUpTo(76).with(30, fault);
    expect(shownOf(steps)).toHaveLength(24);
    expect(shownOf(steps)).toEqual(
      expect.arrayContaining(['step 1', 'step 30', fault, 'step 70', 'step 76']),
    );
    expect(foldHistory(steps).flatMap(({ from, to }) => steps.slice(from, to))).toEqual(steps);
  },
);

it('keeps the last steps in view, however many faults precede them', () => {
  const steps = [...Array<string>(100).fill('CRASH'), ...stepsUpTo(30)];
  expect(shownOf(steps).slice(-8)).toEqual(steps.slice(-8));
});
