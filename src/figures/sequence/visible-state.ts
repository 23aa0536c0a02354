import type { Entry } from '../../systems/raft/types.ts';
import { summarizeNode } from '../node-summaries.ts';
import { entryLabel } from '../raft-reasons.ts';
import { nodeRole, readRaftState, type RaftServerState } from '../raft-state.ts';
import { withDisplayNames } from './columns.ts';
import type { ColumnState, VisibleCell, VisibleState } from './types.ts';

const roles = { leads: 'leader', follows: 'follower', stands: 'candidate' } as const;

/** What a sequence diagram shows of any node's state, unless a figure overrides it. */
export function visibleStateOf(state: unknown): VisibleState {
  const server = readRaftState(state);
  if (server) return visibleRaftState(server);
  const { role, roleName, says, term, rows } = summarizeNode(state);
  const text = says === 'candidate' || /^leader(, term|$)/.test(says ?? '') ? undefined : says;
  return {
    role: role && (nodeRole(state) ?? roles[role]),
    roleName,
    // During an Aeron election, the term is still the old one.
    term: text === undefined ? term : undefined,
    text: text && withDisplayNames(text),
    cells: rows.flatMap(({ name, cells }) =>
      cells.map(({ words, isUnsure }) => ({
        label: name === undefined ? words : `${name}: ${words}`,
        isCommitted: role !== undefined && roleName === undefined && isUnsure === false,
      })),
    ),
  };
}

function visibleRaftState(server: RaftServerState): VisibleState {
  const { role, currentTerm, log } = server;
  const snapshotIndex = log.after.index;
  return {
    role: role === 'pre-candidate' ? 'candidate' : role,
    roleName: role === 'pre-candidate' ? 'Pre-vote' : undefined,
    ...(server.isNonMember && { role: undefined, roleName: 'Not a member' }),
    term: currentTerm,
    cells: raftCells(server),
    snapshotIndex,
    text: snapshotIndex > 0 ? `snapshot 1–${snapshotIndex}` : undefined,
  };
}

/** Most steps change neither the log nor the commit index, and a log can be long. */
const cellCache = new WeakMap<readonly Entry<unknown>[], { key: string; cells: readonly VisibleCell[] }>();
const labelCache = new WeakMap<Entry<unknown>, string>();

function raftCells({ log: { after, entries }, commitIndex }: RaftServerState): readonly VisibleCell[] {
  const key = `${after.index} ${commitIndex}`;
  const cached = cellCache.get(entries);
  if (cached?.key === key) return cached.cells;
  const cells = entries.map((entry, at) => {
    const index = after.index + at + 1;
    if (!labelCache.has(entry)) labelCache.set(entry, entryLabel(entry));
    return { label: labelCache.get(entry)!, isCommitted: index <= commitIndex, index, term: entry.term };
  });
  cellCache.set(entries, { key, cells });
  return cells;
}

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
  // In a table, a new value replaces the old one. Only in a log is that a deletion.
  const isUpdate = after.role === undefined && added.length > 0;
  const isCompacted = ({ index = Infinity }: VisibleCell) => index <= (after.snapshotIndex ?? 0);
  return {
    added,
    committed: select(now, (cell, key) => !!cell.isCommitted && old.has(key) && !old.get(key)!.isCommitted),
    deleted: isUpdate ? [] : select(old, (cell, key) => !now.has(key) && !isCompacted(cell)),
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
