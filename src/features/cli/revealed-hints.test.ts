import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { verdictFromTests, type Failure, type TestVerdict } from '../../grading/verdict/verdict.ts';
import { loadRevealedHints } from './revealed-hints.ts';

let root: string;
beforeEach(() => {
  root = mkdtempSync(`${tmpdir()}/hints-`);
});
afterEach(() => rmSync(root, { recursive: true }));

const hints = { breaks: ['Which promise?', 'Which fault?', 'When?'], keeps: 'Send less.' };
const failure: Failure = { kind: 'wrong', name: 'AssertionError', message: 'All is well.' };
const hunt = (...tests: TestVerdict[]) => verdictFromTests('hunts/sluice', tests);
const wrong = hunt({ name: 'breaks', state: 'failed', failure }, { name: 'keeps', state: 'not-run' });

it('reveals one more hint per request, and remembers the revealed ones', () => {
  expect(loadRevealedHints(root, wrong, hints)).toEqual({ hints: [] });
  expect(loadRevealedHints(root, wrong, hints, true)).toEqual({
    hints: [{ test: 'breaks', texts: ['Which promise?'] }],
  });
  const two = { hints: [{ test: 'breaks', texts: ['Which promise?', 'Which fault?'] }] };
  expect(loadRevealedHints(root, wrong, hints, true)).toEqual(two);
  expect(loadRevealedHints(root, wrong, hints)).toEqual(two);
});

it('stops after the failing test’s last hint, and hides the hints of passing tests', () => {
  for (let index = 0; index < 3; index++)
    expect(loadRevealedHints(root, wrong, hints, true).unavailableReason).toBeUndefined();
  expect(loadRevealedHints(root, wrong, hints, true).unavailableReason).toMatch(/^There are no more hints/);
  const halfSolved = hunt({ name: 'breaks', state: 'passed' }, { name: 'keeps', state: 'failed', failure });
  expect(loadRevealedHints(root, halfSolved, hints, true)).toEqual({
    hints: [{ test: 'keeps', texts: ['Send less.'] }],
  });
});

it('gives hints only for the failure that is explained', () => {
  const several = hunt(
    { name: 'breaks', state: 'todo' },
    { name: 'keeps', state: 'failed', failure },
    { name: 'later', state: 'failed', failure },
  );
  const reveal = () => loadRevealedHints(root, several, { ...hints, later: 'Too soon.' }, true).hints;
  reveal();
  expect(reveal()).toEqual([{ test: 'keeps', texts: ['Send less.'] }]);
});

it('reveals no hint while the file has a syntax error', () => {
  const typo = hunt({ name: 'breaks', state: 'failed', failure: { ...failure, line: 3 } });
  expect(loadRevealedHints(root, typo, hints, true)).toEqual({
    unavailableReason: expect.stringContaining('No hint yet'),
  });
  const noProgram = verdictFromTests('raft/request-vote', [], { ...failure, kind: 'does-not-compile' });
  expect(loadRevealedHints(root, noProgram, hints, true)).toEqual({
    unavailableReason: expect.stringContaining('No hint yet'),
  });
  expect(loadRevealedHints(root, wrong, hints)).toEqual({ hints: [] });
});

it('says that a solved exercise is solved', () => {
  const solved = hunt({ name: 'breaks', state: 'passed' }, { name: 'keeps', state: 'passed' });
  expect(loadRevealedHints(root, solved, hints, true).unavailableReason).toMatch(/is solved/);
  expect(loadRevealedHints(root, solved, hints).unavailableReason).toBeUndefined();
});
