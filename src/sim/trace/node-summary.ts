/**
 * A node's state, condensed for a diagram. Each system derives it from its own states. Any change in it is
 * worth the reader's attention.
 */
export interface NodeSummary {
  /** The node's role in its cluster: leader, candidate or follower. */
  readonly role?: 'leads' | 'stands' | 'follows';
  /** The role as a label: `leader, term 2`, `candidate`. */
  readonly says?: string;
  /** The system's own word for the role: `Active`. */
  readonly roleName?: string;
  readonly term?: number;
  readonly rows: readonly SummaryRow[];
  /** State that isn't shown but counts as a change, such as an Aeron member's candidate term. */
  readonly knows?: unknown;
}

/** A log, or the rows of a table. */
export interface SummaryRow {
  readonly name?: string;
  readonly cells: readonly SummaryCell[];
}

export interface SummaryCell {
  readonly words: string;
  /** Whether it can still be lost: an entry that's uncommitted or not yet on disk. */
  readonly isUnsure?: boolean;
}

/** Abbreviates a command for a label: `x=1` for `set x 1`, `x+4` for `add x 4`, `x?` for `get x`. */
export function abbreviateCommand(command: unknown): string {
  if (typeof command !== 'object' || command === null) return abbreviate(String(command));
  const { command: inner, kind, type, order } = command as Readonly<Record<string, unknown>>;
  if (inner !== undefined) return abbreviateCommand(inner);
  const name = kind ?? type ?? Object.values(command)[0];
  return abbreviate(
    order === undefined ? String(name) : `${String(name).replace(/-?order$/i, '')} ${String(order)}`,
  );
}

const abbreviate = (words: string): string =>
  words
    .replace(/^set (\S+) (\S+)$/, '$1=$2')
    .replace(/^add (\S+) (\S+)$/, '$1+$2')
    .replace(/^get (\S+)$/, '$1?')
    .replace(/^(.{13}).{2,}$/, '$1…');
