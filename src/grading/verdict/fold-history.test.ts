import { expect, it } from 'vitest';
import { foldHistory, historyOfFailure, type RecordedStep } from './fold-history.ts';

const stepsUpTo = (length: number): RecordedStep[] =>
  Array.from({ length }, (_, at) => ({ text: `step ${at + 1}` }));

function shownOf(recorded: RecordedStep[], message = '', maxShown?: number) {
  const { steps = [], keySteps = [] } = historyOfFailure(recorded, message);
  const sections = foldHistory(steps, keySteps, maxShown);
  expect(sections.flatMap(({ from, to }) => steps.slice(from, to))).toEqual(steps);
  return sections.flatMap(({ from, to, isFolded }) => (isFolded ? [] : steps.slice(from, to)));
}

it.each([0, 1, 25])('shows all of %d steps', (length) => {
  expect(shownOf(stepsUpTo(length))).toHaveLength(length);
});

it('keeps the start and the end if no step is marked, whatever the steps say', () => {
  const shown = shownOf(stepsUpTo(76).with(30, { text: 'CRASH' }));
  expect(shown).toEqual(expect.arrayContaining(['step 1', 'step 70', 'step 76']));
  expect(shown).not.toContain('CRASH');
});

it('keeps a fault and the steps around it', () => {
  const shown = shownOf(stepsUpTo(76).with(30, { text: 'a partition', isKey: true }));
  expect(shown).toHaveLength(24);
  expect(shown).toEqual(expect.arrayContaining(['step 30', 'a partition', 'step 32', 'step 76']));
});

it('keeps every fault and the end, even in a history that is too long to store', () => {
  const steps = stepsUpTo(2_000).map((step, at) => ({ ...step, isKey: at % 50 === 9 }));
  const kept = [...steps.filter(({ isKey }) => isKey), ...steps.slice(-3)].map(({ text }) => text);
  expect(shownOf(steps, '', 7)).toEqual(expect.arrayContaining(kept));
  expect(historyOfFailure(steps, '').steps!.length).toBeLessThan(600);
});

it('keeps the steps that the title names', () => {
  const steps = stepsUpTo(200).map((step, at) => ({ ...step, names: [`order ${at + 1}`] }));
  expect(shownOf(steps, 'Order 71’s parcel is lost.\nSo is order 90.', 0)).toEqual([
    'step 71',
    'step 198',
    'step 199',
    'step 200',
  ]);
});

it('folds the same fault in a retry loop', () => {
  expect(shownOf(stepsUpTo(100).map(() => ({ text: 'a timeout', isKey: true })))).toHaveLength(24);
});
