import { describe, expect, it } from 'vitest';
import { verdictFromTests } from '../../grading/verdict/verdict.ts';
import { createVersionedStore } from './versioned-store.ts';
import { createProgressStore } from './progress-store.ts';
import { memoryStorage } from './storage.ts';

const id = 'raft/request-vote';
const subject = `exercise:${id}` as const;
const files = (text: string) => ({ '/request-vote.ts': text });
const solved = verdictFromTests(id, [{ name: 'a', state: 'passed' }]);
const failed = verdictFromTests(id, [{ name: 'a', state: 'failed' }]);

function open(now = 1_000) {
  const progress = createProgressStore(createVersionedStore(memoryStorage()), {
    now: () => now,
    session: 'me',
  });
  return {
    ...progress,
    /** Saves what the page saves after a check. */
    check(solution: string, suite: string | undefined, verdict: typeof solved) {
      progress.saveVerdict(id, verdict, { suite, solution });
      const mark = verdict === solved ? 'solved' : 'edited';
      progress.save(subject, files('stub'), files(solution), { label: mark });
    },
    onMap: () => progress.readProgress()[0]!.status.kind,
  };
}

describe('a solved exercise stays solved', () => {
  it('when different code fails', () => {
    const progress = open();
    progress.check('right', 'one', solved);
    progress.check('wrong', 'one', failed);
    expect(progress.readGraded(id)).toMatchObject({ suite: 'one', solvedBefore: 'other-code' });
    expect(progress.readGraded(id)?.verdict?.outcome).toBe('failed');
    expect(progress.onMap()).toBe('solved');
  });

  it.each(['one', undefined])('when a later suite rejects the code that suite %s accepted', (suite) => {
    const progress = open();
    progress.check('right until now', suite, solved);
    progress.check('right until now', 'two', failed);
    expect(progress.readGraded(id)?.solvedBefore).toBe('earlier-suite');
    progress.check('still wrong', 'two', failed);
    expect(progress.onMap()).toBe('solved');
    progress.check('right', 'two', solved);
    expect(progress.readGraded(id)?.solvedBefore).toBeUndefined();
  });

  it('after an import of a newer verdict, and importing it again changes nothing', () => {
    const here = open();
    here.check('right', 'one', solved);
    const there = open(2_000);
    there.check('wrong', 'one', failed);
    const file = JSON.stringify(there.exportProgress());
    here.importProgress(file);
    const once = here.readGraded(id);
    expect(once).toMatchObject({ verdict: { outcome: 'failed' }, solvedBefore: 'other-code' });
    here.importProgress(file);
    expect(here.readGraded(id)).toBe(once);
  });
});

it('stays solved if the same code fails later, for example on a busy machine', () => {
  const progress = open();
  progress.check('right', 'one', solved);
  progress.check('right', 'one', failed);
  expect(progress.onMap()).toBe('solved');
});

it('doesn’t store type warnings', () => {
  const progress = open();
  progress.check('right', 'one', {
    ...solved,
    typeWarnings: [{ line: 1, column: 1, message: 'Wrong type.' }],
  });
  expect(progress.readGraded(id)?.verdict).toEqual(solved);
});
