import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  compactHistory,
  evictableVersions,
  originalFilesOf,
  type VersionMark,
  type CodeVersion,
} from './code-versions.ts';

const version = (
  text: string,
  at: number,
  mark: VersionMark = { label: 'edited' },
  session = 'a',
): CodeVersion => ({
  ...mark,
  files: { '/a.ts': text },
  at,
  session,
});
const minute = 60_000;
const texts = (history: readonly CodeVersion[]) => history.map(({ files }) => files['/a.ts']);

describe('a history', () => {
  it('merges edits without a pause between them into one version', () => {
    expect(
      texts(
        compactHistory([
          version('c', 0),
          version('co', 400),
          version('con', 800),
          version('cons', 5 * minute),
        ]),
      ),
    ).toEqual(['con', 'cons']);
  });

  const task = Array.from({ length: 60 }, (_, line) => `// Line ${line} of the task.\n`).join('');
  const code = Array.from({ length: 12 }, (_, line) => `const value${line} = compute(${line});\n`).join('');
  it.each([
    ['keeps', 'two letters', task + code, 'ab'],
    ['keeps', 'other code of the same length', code, code.toUpperCase()],
    ['keeps', 'its task without the code', task + code, `${task}x`],
    ['merges', 'changes at both ends', `a\n${task}b\n`, `c\n${task}d\n`],
    ['merges', 'an indented copy', code, code.replaceAll('const', '  const')],
  ])('%s a text that’s replaced with %s', (outcome, _, before, after) => {
    expect(texts(compactHistory([version(before, 0), version(after, 10)]))).toEqual(
      outcome === 'keeps' ? [before, after] : [after],
    );
  });

  it('keeps a checked text among them', () => {
    const checked: VersionMark = { label: 'checked', passed: 3, total: 12 };
    expect(texts(compactHistory([version('a', 0), version('b', 10, checked), version('c', 20)]))).toEqual([
      'a',
      'b',
      'c',
    ]);
  });

  it('never merges the edits of two tabs', () => {
    expect(texts(compactHistory([version('a', 0), version('b', 10, { label: 'edited' }, 'b')]))).toEqual([
      'a',
      'b',
    ]);
  });

  it('keeps equal texts once, at the place of the last one, with its result', () => {
    expect(
      compactHistory([
        version('a', 0, { label: 'solved' }),
        version('b', minute),
        version('a', 2 * minute),
      ]).map(({ label, at }) => [label, at]),
    ).toEqual([
      ['edited', minute],
      ['solved', 2 * minute],
    ]);
  });

  it('replaces a better result of a text with that of a newer check', () => {
    expect(
      compactHistory([
        version('a', 0, { label: 'solved' }),
        version('a', 1, { label: 'checked', passed: 1, total: 2 }),
      ]),
    ).toMatchObject([{ label: 'checked', passed: 1 }]);
  });

  it('has a limited number of versions: the first, the solved and the newest stay', () => {
    const many = Array.from({ length: 100 }, (_, n) =>
      version(`text ${n}`, n * minute, { label: n === 40 ? 'solved' : 'edited' }),
    );
    const kept = texts(compactHistory([version('stub', -1, { label: 'original' }), ...many]));
    expect(kept).toHaveLength(24);
    expect(kept.slice(0, 3)).toEqual(['stub', 'text 0', 'text 40']);
    expect(kept.slice(-6)).toEqual(many.slice(-6).map(({ files }) => files['/a.ts']));
  });

  it('has a limited size, and never drops what the editor shows', () => {
    const huge = [1, 2, 3, 4, 5, 6, 7, 8, 9].map((n) => version(`${n}`.repeat(60_000), n * minute));
    expect(texts(compactHistory(huge)).at(-1)).toBe(huge.at(-1)!.files['/a.ts']);
    expect(compactHistory(huge).length).toBeLessThan(9);
  });

  it('knows the latest original that the learner began from', () => {
    expect(
      originalFilesOf([
        version('stub', 0, { label: 'original' }),
        version('new stub', 1, { label: 'original' }),
        version('mine', 2),
      ]),
    ).toEqual({ '/a.ts': 'new stub' });
  });
});

const marks = fc.constantFrom<VersionMark>(
  { label: 'original' },
  { label: 'edited' },
  { label: 'run' },
  { label: 'solved' },
  { label: 'imported' },
  { label: 'checked', passed: 1, total: 2 },
);
const histories = fc.array(
  fc
    .tuple(fc.integer({ min: 0, max: 9 }), fc.integer({ min: 0, max: 20 }), marks, fc.constantFrom('a', 'b'))
    .map(([text, at, mark, session]) => version(`${text}`, at * 10_000, mark, session)),
  { maxLength: 60 },
);

describe('compaction', () => {
  it('does not depend on the order in which versions are stored', () => {
    fc.assert(
      fc.property(histories, (history) => {
        expect(compactHistory([...history].reverse())).toEqual(compactHistory(history));
      }),
    );
  });

  it('does not change when it is compacted again', () => {
    fc.assert(
      fc.property(histories, (history) => {
        expect(compactHistory(compactHistory(history))).toEqual(compactHistory(history));
      }),
    );
  });

  it('never drops the newest text', () => {
    fc.assert(
      fc.property(
        histories.filter(({ length }) => length > 0),
        (history) => {
          const newest = Math.max(...history.map(({ at }) => at));
          const last = compactHistory(history).at(-1)!;
          expect(last.at).toBe(newest);
          expect(evictableVersions(compactHistory(history))).not.toContainEqual(last);
        },
      ),
    );
  });
});
