import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { explainFailure } from '../../grading/verdict/explain-failure.ts';
import { verdictFromTests } from '../../grading/verdict/verdict.ts';
import { failureKindLabels, verdictSentence } from '../../grading/verdict/format-verdict.ts';
import { createVersionedStore } from './versioned-store.ts';
import {
  buildProgressOverview,
  suggestNextStep,
  describeExerciseStatus,
} from '../course/progress-overview.ts';
import { createProgressStore } from './progress-store.ts';
import { maxTimestamp, parseProgressFile } from './progress-file.ts';
import { formatTimeAgo } from '../../lib/text/relative-time.ts';
import { memoryStorage, type KeyValueStorage } from './storage.ts';
import { storageContents } from './testing.ts';

/**
 * Fuzzes stored and imported data. Whatever it contains, the page must be able to show it, and the learner to
 * export it.
 */

const id = 'c/e';
const subject = `exercise:${id}` as const;
const stub = { '/e.ts': 'stub' };
const now = Date.UTC(2026, 11, 24);
const chapters = [{ id: 'c', title: 'C', exercises: [{ id, title: 'E', tests: 2, lesson: '/c/l/' }] }];

const open = (storage: KeyValueStorage) =>
  createProgressStore(createVersionedStore(storage), { now: () => now, session: 'me' });

/** Progress with every kind of entry. */
function work() {
  const progress = open(memoryStorage());
  progress.save(subject, stub, { '/e.ts': 'mine' }, { label: 'edited' });
  progress.save('example:c/l#a.ts', { '/a.ts': 'a' }, { '/a.ts': 'b' }, { label: 'run' });
  progress.savePrediction('c/l', 'q', 'yes');
  const failure = { kind: 'wrong', name: 'AssertionError', message: 'No.', line: 1, column: 2 } as const;
  const differences = [{ at: 'x', expected: '1', received: '2' }];
  progress.saveVerdict(
    id,
    {
      ...verdictFromTests(id, [
        { name: 'one', state: 'failed', failure: { ...failure, differences }, printed: ['x'] },
        { name: 'two', state: 'todo', todo: 'write it' },
      ]),
      fallbacks: [{ exercise: 'c/f', reason: 'not written' }],
    },
    { solution: '' },
  );
  return { ...progress.exportProgress(), reviews: { [`${id}#1`]: [{ right: true, at: now }] } };
}

/** Reads everything that the pages read. */
function show(storage: KeyValueStorage): void {
  const progress = open(storage);
  const map = buildProgressOverview(chapters, progress.readProgress());
  suggestNextStep(map);
  for (const { status: standing, touchedAt } of map[0]!.exercises) {
    describeExerciseStatus(standing);
    if (touchedAt !== undefined) showTime(touchedAt);
  }
  for (const subject of [`exercise:${id}`, 'example:c/l#a.ts'] as const) {
    expect(Object.values(progress.readFiles(subject, stub)).every((text) => typeof text === 'string')).toBe(
      true,
    );
    for (const { at, files } of progress.history(subject)) {
      showTime(at);
      for (const text of Object.values(files)) text.split('\n');
    }
  }
  const verdict = progress.readGraded(id)?.verdict;
  if (!verdict) return;
  verdictSentence(verdict, 2);
  const failures = [verdict, ...verdict.tests].flatMap(({ failure }) => failure ?? []);
  for (const failure of failures) [explainFailure('a test', failure), failureKindLabels[failure.kind]].join();
}

function showTime(at: number): void {
  new Date(Math.min(at, maxTimestamp)).toISOString();
  formatTimeAgo(at, now);
}

const extreme = fc.record({
  number: fc.constantFrom(0, -1, 0.5, 1e300, 1_000, maxTimestamp, maxTimestamp + 1, Number.MAX_SAFE_INTEGER),
  text: fc.constantFrom('', 'solved', 'original', '__proto__', '\n', '\uD800', '<img src=x>', '\nx: /lab/#x'),
  other: fc.constantFrom<unknown>(null, true, [], {}, [null], { at: 1 }, 'x'.repeat(100_000)),
});
type Extreme = typeof extreme extends fc.Arbitrary<infer Value> ? Value : never;

/** Replaces the value at a path of child indexes, usually with one of the same type. */
function replaceIn(data: unknown, [first, ...rest]: readonly number[], by: Extreme): unknown {
  if (typeof data === 'number') return by.number;
  if (typeof data === 'string') return by.text;
  const keys = Object.keys(data ?? {});
  if (first === undefined || keys.length === 0) return by.other;
  const key = keys[first % keys.length]!;
  const value = replaceIn((data as Record<string, unknown>)[key], rest, by);
  return Array.isArray(data) ? data.with(Number(key), value) : { ...(data as object), [key]: value };
}

const path = fc.array(fc.nat(20), { minLength: 2, maxLength: 12, size: 'max' });

/** The page renders, the learner can type, and an export contains the edit. */
function expectUsable(storage: KeyValueStorage): void {
  show(storage);
  open(storage).save(subject, stub, { '/e.ts': 'typed later' }, { label: 'edited' });
  show(storage);
  expect(open(storage).readFiles(subject, stub)).toEqual({ '/e.ts': 'typed later' });
  const file = JSON.stringify(open(storage).exportProgress());
  expect(() => parseProgressFile(file)).not.toThrow();
  const elsewhere = memoryStorage();
  expect(open(elsewhere).importProgress(file).kind).toBe('imported');
  expect(open(elsewhere).readFiles(subject, stub)).toEqual({ '/e.ts': 'typed later' });
}

describe('a page stays usable, and its work can be exported,', () => {
  it('after any file that it has imported', () => {
    const file = work();
    let imported = 0;
    fc.assert(
      fc.property(path, extreme, (path, value) => {
        const storage = memoryStorage();
        const report = open(storage).importProgress(JSON.stringify(replaceIn(file, path, value)));
        if (report.kind === 'refused') {
          expect(report.message).toMatch(/ Nothing was changed\.$/);
          expect(storageContents(storage)).toEqual({});
        } else imported++;
        expectUsable(storage);
      }),
      { numRuns: 150 },
    );
    expect(imported).toBeGreaterThan(30);
  });

  it('whatever is stored already', () => {
    const storage = memoryStorage();
    open(storage).importProgress(JSON.stringify(work()));
    const items = Object.entries(storageContents(storage));
    fc.assert(
      fc.property(fc.nat(items.length - 1), path, extreme, (index, path, value) => {
        const [key, text] = items[index]!;
        const stored = JSON.stringify(replaceIn(JSON.parse(text), path, value));
        expectUsable(memoryStorage({ ...Object.fromEntries(items), [key]: stored }));
      }),
      { numRuns: 150 },
    );
  });

  it('if a stored timestamp is out of range', () => {
    const at = Number.MAX_SAFE_INTEGER;
    const keys = (name: string) => `lockstep:v2:${name}@${at.toString(36)}-import`;
    const theirs = { label: 'imported', files: { '/e.ts': 'theirs' }, at };
    const storage = memoryStorage({
      [keys(subject)]: JSON.stringify(theirs),
      [keys(`review:${id}#1`)]: '{"right":true}',
    });
    expectUsable(storage);
    expect(
      open(storage)
        .history(subject)
        .map(({ files }) => files['/e.ts']),
    ).toContain('theirs');
  });
});

it('a file with an out-of-range timestamp is rejected', () => {
  const file = work();
  for (const at of [maxTimestamp + 1, Number.MAX_SAFE_INTEGER, 1e300]) {
    const { message } = open(memoryStorage()).importProgress(
      JSON.stringify({ ...file, predictions: { 'c/l#q': { answer: 'yes', at } } }),
    );
    expect(message).toMatch(
      /^In the file, predictions › c\/l#q › at should be a time in milliseconds since 1970\./,
    );
  }
});
