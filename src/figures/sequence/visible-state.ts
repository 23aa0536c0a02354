import type { VisibleCell, VisibleState } from '../../sim/trace/description.ts';
import type { ColumnState } from './types.ts';

/** A description can pass on a value from a learner's code, and React throws if it's given an object as text. */
export const isDrawable = ({ role = 'leader', term = 0, text = '', cells = [] }: VisibleState): boolean =>
  typeof role === 'string' &&
  typeof term === 'number' &&
  typeof text === 'string' &&
  cells.every(({ label }) => typeof label === 'string');

const fields = ['status', 'role', 'roleName', 'term', 'text'] as const;

export function looksSame(one: ColumnState, other: ColumnState): boolean {
  if (fields.some((field) => !Object.is(one[field], other[field]))) return false;
  const [cells, others] = [one.cells ?? [], other.cells ?? []];
  const isSame = ({ label, term, isCommitted }: VisibleCell, at: number) =>
    label === others[at]!.label && term === others[at]!.term && !isCommitted === !others[at]!.isCommitted;
  return cells === others || (cells.length === others.length && cells.every(isSame));
}

export interface CellChanges {
  readonly added: readonly VisibleCell[];
  /** Cells that were there before, and are now committed. */
  readonly committed: readonly VisibleCell[];
  readonly deleted: readonly VisibleCell[];
}

export function cellChanges(before: VisibleState, after: VisibleState): CellChanges {
  const [old, now] = [byIdentity(before.cells), byIdentity(after.cells)];
  const select = (cells: typeof old, test: (cell: VisibleCell, key: string) => boolean) =>
    [...cells].flatMap(([key, cell]) => (test(cell, key) ? [cell] : []));
  const added = select(now, (_, key) => !old.has(key));
  const isCompacted = ({ index = Infinity }: VisibleCell) => index <= (after.snapshotIndex ?? 0);
  return {
    added,
    committed: select(now, (cell, key) => !!cell.isCommitted && old.has(key) && !old.get(key)!.isCommitted),
    // A state that can't be described has no cells, which doesn't mean that they were deleted.
    deleted: !after.cells ? [] : select(old, (cell, key) => !now.has(key) && !isCompacted(cell)),
  };
}

function byIdentity(cells: readonly VisibleCell[] = []): ReadonlyMap<string, VisibleCell> {
  const counts = new Map<string, number>();
  return new Map(
    cells.map((cell) => {
      const occurrence = (counts.get(cell.label) ?? 0) + 1;
      counts.set(cell.label, occurrence);
      return [`${cell.index ?? occurrence} ${cell.term} ${cell.label}`, cell];
    }),
  );
}
