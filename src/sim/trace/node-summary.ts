import type { NodeId } from '../program.ts';

/**
 * What a node is and holds at one moment, in the few words that a picture has room for. Each system reads it from its own states. A change of it
 * is something that a reader should notice.
 */
export interface NodeSummary {
  /** What the node does in its cluster, if it has a part there. */
  readonly role?: 'leads' | 'stands' | 'follows';
  /** The same in words: `leader, term 2`, `candidate`. */
  readonly says?: string;
  readonly term?: number;
  /** The leader that it follows. */
  readonly leader?: NodeId;
  /** How many votes a candidate has. */
  readonly votes?: number;
  readonly rows: readonly HeadRow[];
  /** More that changes and is not shown, such as the vote that a server has given. */
  readonly knows?: unknown;
}

/** A log, or the rows of a table. */
export interface HeadRow {
  readonly name?: string;
  readonly cells: readonly Cell[];
}

export interface Cell {
  readonly words: string;
  /** Whether it can still be lost: an entry that is not committed, or not on the disk. */
  readonly isUnsure?: boolean;
  /** Cells of the same kind have the same colour: `term 2`, or the command itself. */
  readonly hue?: string;
}

/** A command in the words of a label: `x=1` for `set x 1`, `x+4` for `add x 4`, `x?` for `get x`. */
export function abbreviateCommand(command: unknown): string {
  if (typeof command !== 'object' || command === null) return shortened(String(command));
  const { command: inner, kind, type, order } = command as Readonly<Record<string, unknown>>;
  if (inner !== undefined) return abbreviateCommand(inner);
  const name = kind ?? type ?? Object.values(command)[0];
  return shortened(
    order === undefined ? String(name) : `${String(name).replace(/-?order$/i, '')} ${String(order)}`,
  );
}

const shortened = (words: string): string =>
  words
    .replace(/^set (\S+) (\S+)$/, '$1=$2')
    .replace(/^add (\S+) (\S+)$/, '$1+$2')
    .replace(/^get (\S+)$/, '$1?')
    .replace(/^(.{13}).{2,}$/, '$1…');
