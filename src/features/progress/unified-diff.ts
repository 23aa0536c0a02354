import { diffLines } from 'diff';

export type DiffLine =
  | { readonly kind: 'same' | 'gone' | 'come'; readonly text: string }
  /** The number of equal lines far from a change. */
  | { readonly kind: 'skipped'; readonly lines: number };

/**
 * More lines than anybody changes in an exercise. The time to compare grows with the square of this number, and would freeze the page:
 * beyond it, all lines count as changed.
 */
const mostChanges = 1_000;

/**
 * Two texts in one column: removed lines, added lines, and a few lines around them.
 *
 * @param context how many equal lines to show before and after a change
 */
export function unifiedDiff(before: string, after: string, context = 3): DiffLine[] {
  const lines: DiffLine[] = [];
  let come: DiffLine[] = [];
  const parts = diffLines(before, after, { maxEditLength: mostChanges }) ?? [
    { value: before, added: false, removed: true },
    { value: after, added: true, removed: false },
  ];
  for (const { value, added, removed } of parts) {
    const kind = added ? 'come' : removed ? 'gone' : 'same';
    const texts = value.replace(/\n$/, '').split('\n');
    const part = texts.map((text): DiffLine => ({ kind, text }));
    if (added) come.push(...part);
    else if (removed) lines.push(...part);
    else {
      lines.push(...come, ...part);
      come = [];
    }
  }
  lines.push(...come);
  return skipFar(lines, context);
}

function skipFar(lines: readonly DiffLine[], context: number): DiffLine[] {
  const near = lines.map((_, index) =>
    lines.slice(Math.max(0, index - context), index + context + 1).some(({ kind }) => kind !== 'same'),
  );
  const out: DiffLine[] = [];
  lines.forEach((line, index) => {
    const last = out.at(-1);
    if (near[index]) out.push(line);
    else if (last?.kind === 'skipped') out[out.length - 1] = { kind: 'skipped', lines: last.lines + 1 };
    else out.push({ kind: 'skipped', lines: 1 });
  });
  return out;
}
