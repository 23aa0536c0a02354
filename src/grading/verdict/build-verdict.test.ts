import { describe, expect, it } from 'vitest';
import { buildVerdict } from './build-verdict.ts';
import type { TestEvent, RawTestResult } from './test-events.ts';

describe('buildVerdict', () => {
  const tests = ['opens', 'closes', 'a cluster'];
  const events: TestEvent[] = [
    { type: 'printed', lines: ['loaded'] },
    { type: 'collected', tests },
    { type: 'start', test: 'opens' },
    { type: 'printed', lines: ['so far'] },
    { type: 'printed', lines: ['in the end'] },
    { type: 'end', test: 'opens', result: { state: 'pass' } },
    { type: 'end', test: 'a cluster', result: { state: 'skip', skipped: 'Steps come first.' } },
  ];

  it('reports for each test its result, why it was skipped, and what it printed', () => {
    const verdict = buildVerdict('c/e', '', events, 'completed');
    expect(verdict.printed).toEqual(['loaded']);
    expect(verdict.tests).toEqual([
      { name: 'opens', state: 'passed', printed: ['in the end'] },
      { name: 'closes', state: 'not-run' },
      { name: 'a cluster', state: 'not-run', reason: 'Steps come first.' },
    ]);
  });

  const failureOf = (result: Partial<RawTestResult>) =>
    buildVerdict(
      'c/e',
      '',
      [
        { type: 'collected', tests: ['opens'] },
        { type: 'end', test: 'opens', result: { state: 'fail', ...result } },
      ],
      'completed',
    ).tests[0]!.failure!;

  it('says how long a test waited, whatever its error says', () => {
    expect(failureOf({ waited: 3_000 })).toMatchObject({
      kind: 'timed-out',
      message: 'The test waited 3 seconds for a promise that never settled.',
    });
    const error = { name: 'Error', message: 'Test timed out in 500ms', stack: '' };
    expect(failureOf({ error }).kind).toBe('threw');
  });
});
