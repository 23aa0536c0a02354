import type { Message, Reply } from '../systems/raft/types.ts';
import { formatValueCompactly } from '../lib/text/describe-value.ts';
import type { MessageRole } from '../sim/index.ts';

/** The categories of messages that figures distinguish. */
export type MessageCategory =
  | 'vote'
  | 'pre-vote'
  | 'append'
  | 'heartbeat'
  | 'snapshot'
  | 'timeout-now'
  | 'granted'
  | 'refused'
  | 'request'
  | 'answer'
  | 'other';

/**
 * A description of a message. Any field of the message may be missing, because a learner's server can send
 * anything.
 */
export interface MessageSummary {
  readonly kind: MessageCategory;
  /** Its name: `AppendEntries`, or `heartbeat` if it has no entries. */
  readonly name: string;
  /** Null if the message has none. */
  readonly term: number | null;
  /** Its content, as the end of a sentence; empty if the name is enough. */
  readonly says: string;
  /** How many entries it contains. */
  readonly entries: number;
}

type RaftMessage = Message<unknown, unknown>;
type MessageOfKind<MessageCategory extends RaftMessage['kind']> = Extract<
  RaftMessage,
  { readonly kind: MessageCategory }
>;

/** Messages are immutable, so their summaries are cached. */
const cache = new WeakMap<object, MessageSummary>();

export function summarizeMessage(message: unknown, role: MessageRole): MessageSummary {
  if (typeof message !== 'object' || message === null) return computeSummary(message, role);
  let summary = cache.get(message);
  if (!summary) cache.set(message, (summary = computeSummary(message, role)));
  return summary;
}

function computeSummary(message: unknown, role: MessageRole): MessageSummary {
  if (role === 'request')
    return {
      kind: 'request',
      name: 'request',
      term: null,
      says: `“${formatValueCompactly(message)}”`,
      entries: 0,
    };
  if (role === 'reply')
    return { kind: 'answer', name: 'response', term: null, says: describeResponse(message), entries: 0 };
  const { kind, term } = (message ?? {}) as Partial<RaftMessage>;
  const about = { name: kind ?? 'message', term: typeof term === 'number' ? term : null, entries: 0 };
  switch (kind) {
    case 'RequestVote':
    case 'PreVote':
      return {
        ...about,
        kind: kind === 'PreVote' ? 'pre-vote' : 'vote',
        says: describeCandidateLog(message as MessageOfKind<'RequestVote'>),
      };
    case 'RequestVoteReply':
    case 'PreVoteReply': {
      const { voteGranted } = message as MessageOfKind<'RequestVoteReply'>;
      return { ...about, kind: voteGranted ? 'granted' : 'refused', says: voteGranted ? 'yes' : 'no' };
    }
    case 'AppendEntries':
      return { ...about, ...summarizeAppend(message as MessageOfKind<'AppendEntries'>) };
    case 'AppendEntriesReply':
      return { ...about, ...summarizeAppendReply(message as MessageOfKind<'AppendEntriesReply'>) };
    case 'InstallSnapshot': {
      const { snapshot } = message as MessageOfKind<'InstallSnapshot'>;
      const says = `the state after entry ${snapshot?.last?.index}, of term ${snapshot?.last?.term}`;
      return { ...about, kind: 'snapshot', says };
    }
    case 'InstallSnapshotReply': {
      const { matchIndex } = message as MessageOfKind<'InstallSnapshotReply'>;
      return { ...about, kind: 'granted', says: `log matches up to entry ${matchIndex}` };
    }
    case 'TimeoutNow':
      return { ...about, kind: 'timeout-now', says: 'start an election immediately' };
    default:
      return { ...about, kind: 'other', name: abbreviateMessage(message, 30), says: '' };
  }
}

const describeCandidateLog = ({ lastLogIndex, lastLogTerm }: MessageOfKind<'RequestVote'>): string =>
  lastLogIndex === 0
    ? 'the sender’s log is empty'
    : `the sender’s last entry is ${lastLogIndex}, of term ${lastLogTerm}`;

function summarizeAppend(
  message: MessageOfKind<'AppendEntries'>,
): Pick<MessageSummary, 'kind' | 'name' | 'says' | 'entries'> {
  const { prevLogIndex, prevLogTerm, leaderCommit } = message;
  const entries = message.entries?.length ?? 0;
  const after = prevLogIndex === 0 ? 'from the start' : `after entry ${prevLogIndex} of term ${prevLogTerm}`;
  const committed = `committed up to ${leaderCommit}`;
  if (entries === 0) return { kind: 'heartbeat', name: 'heartbeat', says: `${after}; ${committed}`, entries };
  const which = formatEntryRange(prevLogIndex + 1, prevLogIndex + entries);
  return { kind: 'append', name: 'AppendEntries', says: `${which}, ${after}; ${committed}`, entries };
}

function summarizeAppendReply(
  reply: MessageOfKind<'AppendEntriesReply'>,
): Pick<MessageSummary, 'kind' | 'says'> {
  if (reply.success)
    return {
      kind: 'granted',
      says: reply.matchIndex === 0 ? 'success' : `log matches up to entry ${reply.matchIndex}`,
    };
  const { conflict } = reply;
  if (conflict == null) return { kind: 'refused', says: 'no' };
  const says =
    conflict.term === null
      ? `its log ends before entry ${conflict.index}`
      : `its entries from ${conflict.index} on are of term ${conflict.term}`;
  return { kind: 'refused', says };
}

function describeResponse(message: unknown): string {
  const reply = message as Partial<Reply> | null;
  if (reply?.kind === 'done') return `“${formatValueCompactly((reply as { output: unknown }).output)}”`;
  if (reply?.kind === 'not-leader') {
    const { leader } = reply as { leader: string | null };
    return leader === null ? '“leader unknown”' : `“redirect to ${leader}”`;
  }
  if (reply?.kind === 'refused') return `“${(reply as { why: string }).why}”`;
  return `“${formatValueCompactly(message)}”`;
}

/** Formats a range of log indexes: `entry 4`, `entries 4 and 5`, `entries 4 to 6`. */
export const formatEntryRange = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;

/** A message's name and term: `RequestVote of term 3`. */
export const formatMessageName = ({ name, term, kind, says }: MessageSummary): string => {
  if (kind === 'request' || kind === 'answer') return `${name} ${says}`;
  const whole = kind === 'heartbeat' ? 'a heartbeat' : name;
  return term === null ? whole : `${whole} of term ${term}`;
};

/** A message's name, term and content: `RequestVote of term 3: the sender’s last entry is 5, of term 2`. */
export const formatMessageSummary = (summary: MessageSummary): string => {
  const name = formatMessageName(summary);
  return summary.says === '' || summary.kind === 'request' || summary.kind === 'answer'
    ? name
    : `${name}: ${summary.says}`;
};

/** The fields that distinguish messages of one kind, most useful first. */
const identifyingFields = [
  'value',
  'text',
  'number',
  'position',
  'offset',
  'sequence',
  'index',
  'last',
  'term',
  'type',
  'about',
  'order',
  'user',
  'version',
  'code',
  'candidateTermId',
  'logPosition',
  'action',
  'correlationId',
];

/** A short label for any message, truncated to `maxLength` characters: `entry A`, `ack 3`, `heartbeat`. */
export function abbreviateMessage(message: unknown, maxLength = 18): string {
  const words = shortLabel(message);
  return words.length <= maxLength ? words : `${words.slice(0, maxLength - 1).trimEnd()}…`;
}

function shortLabel(message: unknown): string {
  if (message === null || typeof message !== 'object') return String(message);
  if (Array.isArray(message)) return message.slice(0, 4).map(shortLabel).join(' ');
  const { kind } = message as { readonly kind?: unknown };
  const { payload } = message as { readonly payload?: unknown };
  // An Aeron payload has a readable description next to its bytes.
  if (isObject(payload) && 'says' in payload) return String(payload.says);
  const commands = fieldsNamed(message, ['command']).map(({ value }) => shortLabel(value));
  // Event types are more informative than positions.
  const types = fieldsNamed(message, ['type']).map(({ value }) => String(value));
  const names = commands.length > 0 ? commands : types;
  const [field] = names.length > 0 ? [] : fieldsNamed(message, identifyingFields);
  const about = names.length > 0 ? names.slice(0, 3).join(' ') : field && String(field.value);
  if (typeof kind === 'string') return about === undefined ? kind : `${kind} ${about}`;
  if (about === undefined) return Object.keys(message).join(' ');
  return field && field.key !== 'value' ? `${field.key} ${about}` : about;
}

interface Field {
  readonly key: string;
  readonly value: unknown;
}

/** All fields with one of these names, at the outermost level that has any. */
function fieldsNamed(message: object, names: readonly string[]): readonly Field[] {
  let level: readonly object[] = [message];
  for (let depth = 0; depth < 4 && level.length > 0; depth++) {
    for (const key of names) {
      const found = level.flatMap((data) => {
        const value = (data as Readonly<Record<string, unknown>>)[key];
        return isIdentifying(key, value) ? [{ key, value }] : [];
      });
      if (found.length > 0) return found;
    }
    level = level.flatMap((data) => Object.values(data).filter(isObject)).slice(0, 50);
  }
  return [];
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const isIdentifying = (key: string, value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'number' || (key === 'command' && isObject(value));
