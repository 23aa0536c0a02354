import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import type { NodeId } from '../../sim/index.ts';
import { positionBeforeFirstEntry } from './log.ts';
import type { Entry, Log, LogIndex, RaftRole, Server, Term } from './types.ts';

/**
 * The part of a server's state that diagrams and invariants read. Every Raft server has it, whether it's the
 * course's or a learner's. A learner's log is a plain array, with entry n at index n - 1.
 */
export interface RaftServerView {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly role: RaftRole['kind'];
  readonly log: Log<unknown>;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** The machine after the entries up to `lastApplied`, or undefined if the server's state does not contain it. */
  readonly machine: unknown;
}

/**
 * Reads a server's state, or returns null if it isn't a Raft server's. Nothing is copied, because this runs
 * after every event.
 */
export function observe(state: unknown): RaftServerView | null {
  if (typeof state !== 'object' || state === null) return null;
  const { currentTerm, votedFor, role, log, commitIndex, lastApplied, machine } = state as Partial<
    Server<unknown, unknown>
  >;
  const kind = kindOf(role);
  const logView = logOf(log);
  if (kind === null || logView === null || !isNumber(currentTerm) || !isNumber(commitIndex)) return null;
  return {
    currentTerm,
    votedFor: typeof votedFor === 'string' ? votedFor : null,
    role: kind,
    log: logView,
    commitIndex,
    lastApplied: isNumber(lastApplied) ? lastApplied : commitIndex,
    machine,
  };
}

const roleKinds: readonly string[] = ['follower', 'pre-candidate', 'candidate', 'leader'];

/** A learner's role may be a string. The role in the course's server is an object. */
function kindOf(role: unknown): RaftRole['kind'] | null {
  const kind: unknown = typeof role === 'object' && role !== null && 'kind' in role ? role.kind : role;
  return roleKinds.includes(kind as string) ? (kind as RaftRole['kind']) : null;
}

function logOf(log: unknown): Log<unknown> | null {
  if (Array.isArray(log)) return { base: positionBeforeFirstEntry, entries: log as Entry<unknown>[] };
  const isLog =
    typeof log === 'object' &&
    log !== null &&
    'entries' in log &&
    Array.isArray(log.entries) &&
    'base' in log &&
    typeof log.base === 'object' &&
    log.base !== null;
  return isLog ? (log as Log<unknown>) : null;
}

const isNumber = (value: unknown): value is number => typeof value === 'number';

/** The content of an entry, short enough for a cell in a diagram: `set x 1`, `no-op`, `members n1 n2 n3`. */
export function formatEntry(entry: Entry<unknown>): string {
  const { term: _, ...content } = entry;
  switch (content.kind) {
    case 'command':
      return formatValueCompactly(content.command);
    case 'no-op':
      return 'no-op';
    case 'configuration':
      return `members ${content.members.join(' ')}`;
    default:
      // A learner's entry may have any shape.
      return formatValueCompactly(
        'command' in (content as object) ? (content as { command: unknown }).command : content,
      );
  }
}
