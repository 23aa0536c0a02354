import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { concludeVerdict, type Failure, type TestVerdict } from '../../grading/verdict/verdict.ts';
import { helpFor } from './asked-hints.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(`${tmpdir()}/hints-`);
});
afterEach(() => rmSync(root, { recursive: true }));

const hints = { breaks: ['Which promise?', 'Which fault?', 'When?'], keeps: 'Send less.' };
const failure: Failure = { kind: 'wrong', name: 'AssertionError', message: 'All is well.' };
const hunt = (...tests: TestVerdict[]) => concludeVerdict('hunts/sluice', tests);
const wrong = hunt({ name: 'breaks', state: 'failed', failure }, { name: 'keeps', state: 'not-run' });

it('a check gives no hint, and each request one more, which stays', () => {
  expect(helpFor(root, wrong, hints)).toEqual({ hints: [] });
  expect(helpFor(root, wrong, hints, true)).toEqual({
    hints: [{ test: 'breaks', says: ['Which promise?'] }],
  });
  const two = { hints: [{ test: 'breaks', says: ['Which promise?', 'Which fault?'] }] };
  expect(helpFor(root, wrong, hints, true)).toEqual(two);
  expect(helpFor(root, wrong, hints)).toEqual(two);
});

it('hints end with the last one, and those for a test that passes are gone', () => {
  for (let nth = 0; nth < 4; nth++) expect(helpFor(root, wrong, hints, true).refusal).toBeUndefined();
  expect(helpFor(root, wrong, hints, true).refusal).toMatch(/^There are no more hints/);
  const halfRight = hunt({ name: 'breaks', state: 'passed' }, { name: 'keeps', state: 'failed', failure });
  expect(helpFor(root, halfRight, hints)).toEqual({ hints: [{ test: 'keeps', says: ['Send less.'] }] });
});

it('a request is not counted while a line cannot be read', () => {
  const typo = hunt({ name: 'breaks', state: 'failed', failure: { ...failure, line: 3 } });
  expect(helpFor(root, typo, hints, true)).toEqual({ refusal: expect.stringContaining('No hint yet') });
  const noProgram = concludeVerdict('raft/grant-vote', [], { ...failure, kind: 'does-not-compile' });
  expect(helpFor(root, noProgram, hints, true)).toEqual({ refusal: expect.stringContaining('No hint yet') });
  expect(helpFor(root, wrong, hints)).toEqual({ hints: [] });
});
