import type { Message, Reply } from '../systems/raft/types.ts';
import { describe } from '../lib/text/describe-value.ts';
import type { Role } from '../sim/index.ts';

/** The kind of a message: each has its own shape. */
export type Kind =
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

/** A message in words, if its fields are known: a learner's server may send anything. */
export interface MessageSummary {
  readonly kind: Kind;
  /** Its name: `AppendEntries`, or `heartbeat` if it has no entries. */
  readonly name: string;
  /** Null if the message has none. */
  readonly term: number | null;
  /** Its content, as the end of a sentence; empty if the name is enough. */
  readonly says: string;
  /** How many entries it contains. */
  readonly entries: number;
}

type Known = Message<unknown, unknown>;
type Kinded<Kind extends Known['kind']> = Extract<Known, { readonly kind: Kind }>;

/** Messages are immutable, so each is read only once. */
const read = new WeakMap<object, MessageSummary>();

export function summarize(message: unknown, role: Role): MessageSummary {
  if (typeof message !== 'object' || message === null) return readSummary(message, role);
  let summary = read.get(message);
  if (!summary) read.set(message, (summary = readSummary(message, role)));
  return summary;
}

function readSummary(message: unknown, role: Role): MessageSummary {
  if (role === 'request')
    return { kind: 'request', name: 'request', term: null, says: `“${describe(message)}”`, entries: 0 };
  if (role === 'reply')
    return { kind: 'answer', name: 'response', term: null, says: answerInWords(message), entries: 0 };
  const { kind, term } = (message ?? {}) as Partial<Known>;
  const about = { name: kind ?? 'message', term: typeof term === 'number' ? term : null, entries: 0 };
  switch (kind) {
    case 'RequestVote':
    case 'PreVote':
      return {
        ...about,
        kind: kind === 'PreVote' ? 'pre-vote' : 'vote',
        says: candidacyInWords(message as Kinded<'RequestVote'>),
      };
    case 'RequestVoteReply':
    case 'PreVoteReply': {
      const { voteGranted } = message as Kinded<'RequestVoteReply'>;
      return { ...about, kind: voteGranted ? 'granted' : 'refused', says: voteGranted ? 'yes' : 'no' };
    }
    case 'AppendEntries':
      return { ...about, ...appendInWords(message as Kinded<'AppendEntries'>) };
    case 'AppendEntriesReply':
      return { ...about, ...appendedInWords(message as Kinded<'AppendEntriesReply'>) };
    case 'InstallSnapshot': {
      const { snapshot } = message as Kinded<'InstallSnapshot'>;
      const says = `the state after entry ${snapshot?.last?.index}, of term ${snapshot?.last?.term}`;
      return { ...about, kind: 'snapshot', says };
    }
    case 'InstallSnapshotReply': {
      const { matchIndex } = message as Kinded<'InstallSnapshotReply'>;
      return { ...about, kind: 'granted', says: `log matches up to entry ${matchIndex}` };
    }
    case 'TimeoutNow':
      return { ...about, kind: 'timeout-now', says: 'start an election immediately' };
    default:
      return { ...about, kind: 'other', name: inFewWords(message, 30), says: '' };
  }
}

const candidacyInWords = ({ lastLogIndex, lastLogTerm }: Kinded<'RequestVote'>): string =>
  lastLogIndex === 0
    ? 'the sender’s log is empty'
    : `the sender’s last entry is ${lastLogIndex}, of term ${lastLogTerm}`;

function appendInWords(
  message: Kinded<'AppendEntries'>,
): Pick<MessageSummary, 'kind' | 'name' | 'says' | 'entries'> {
  const { prevLogIndex, prevLogTerm, leaderCommit } = message;
  const entries = message.entries?.length ?? 0;
  const after = prevLogIndex === 0 ? 'from the start' : `after entry ${prevLogIndex} of term ${prevLogTerm}`;
  const committed = `committed up to ${leaderCommit}`;
  if (entries === 0) return { kind: 'heartbeat', name: 'heartbeat', says: `${after}; ${committed}`, entries };
  const which = entriesInWords(prevLogIndex + 1, prevLogIndex + entries);
  return { kind: 'append', name: 'AppendEntries', says: `${which}, ${after}; ${committed}`, entries };
}

function appendedInWords(reply: Kinded<'AppendEntriesReply'>): Pick<MessageSummary, 'kind' | 'says'> {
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

function answerInWords(message: unknown): string {
  const reply = message as Partial<Reply> | null;
  if (reply?.kind === 'done') return `“${describe((reply as { output: unknown }).output)}”`;
  if (reply?.kind === 'not-leader') {
    const { leader } = reply as { leader: string | null };
    return leader === null ? '“leader unknown”' : `“redirect to ${leader}”`;
  }
  if (reply?.kind === 'refused') return `“${(reply as { why: string }).why}”`;
  return `“${describe(message)}”`;
}

/** `entry 4`, `entries 4 and 5`, `entries 4 to 6` */
export const entriesInWords = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} ${last === first + 1 ? 'and' : 'to'} ${last}`;

/** `RequestVote of term 3` */
export const nameInWords = ({ name, term, kind, says }: MessageSummary): string => {
  if (kind === 'request' || kind === 'answer') return `${name} ${says}`;
  const whole = kind === 'heartbeat' ? 'a heartbeat' : name;
  return term === null ? whole : `${whole} of term ${term}`;
};

/** `RequestVote of term 3: its last entry is 5, of term 2` */
export const allInWords = (summary: MessageSummary): string => {
  const name = nameInWords(summary);
  return summary.says === '' || summary.kind === 'request' || summary.kind === 'answer'
    ? name
    : `${name}: ${summary.says}`;
};

/** The fields that distinguish messages of one kind, most useful first. */
const telling = [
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

/** `entry A`, `ack 3`, `heartbeat`. */
export function inFewWords(message: unknown, most = 18): string {
  const words = fewWords(message);
  return words.length <= most ? words : `${words.slice(0, most - 1).trimEnd()}…`;
}

/** Short names for the messages of Raft, whose full names would fill the picture. */
function raftInFewWords(message: object): string | undefined {
  const known = message as Partial<Known>;
  switch (known.kind) {
    case 'RequestVote':
      return `vote ${known.term}?`;
    case 'PreVote':
      return `pre-vote ${known.term}?`;
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return known.voteGranted ? 'yes' : 'no';
    case 'AppendEntries':
      return known.entries?.length ? `append ${(known.prevLogIndex ?? 0) + 1}` : 'heartbeat';
    case 'AppendEntriesReply':
      return known.success ? `ok ${known.matchIndex}` : 'no';
    case 'InstallSnapshot':
      return `snapshot ${known.snapshot?.last?.index}`;
    case 'InstallSnapshotReply':
      return `ok ${known.matchIndex}`;
    default:
      return undefined;
  }
}

function fewWords(message: unknown): string {
  if (message === null || typeof message !== 'object') return String(message);
  if (Array.isArray(message)) return message.slice(0, 4).map(fewWords).join(' ');
  const raft = raftInFewWords(message);
  if (raft !== undefined) return raft;
  const { kind } = message as { readonly kind?: unknown };
  const { payload } = message as { readonly payload?: unknown };
  // The meaning of the bytes is in a field beside them.
  if (isObject(payload) && 'says' in payload) return String(payload.says);
  const commands = fieldsNamed(message, ['command']).map(({ value }) => fewWords(value));
  // The types of events say more than their positions.
  const types = fieldsNamed(message, ['type']).map(({ value }) => String(value));
  const names = commands.length > 0 ? commands : types;
  const [field] = names.length > 0 ? [] : fieldsNamed(message, telling);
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
        return isTelling(key, value) ? [{ key, value }] : [];
      });
      if (found.length > 0) return found;
    }
    level = level.flatMap((data) => Object.values(data).filter(isObject)).slice(0, 50);
  }
  return [];
}

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;
const isTelling = (key: string, value: unknown): boolean =>
  typeof value === 'string' || typeof value === 'number' || (key === 'command' && isObject(value));
