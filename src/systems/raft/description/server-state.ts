import type { NodeId } from '../../../sim/index.ts';
import { literalLabel, type ObservedStep } from '../../../sim/trace/description.ts';
import { formatEntry, observe, type RaftServerView } from '../server-view.ts';
import type { Entry, LogIndex, Message } from '../types.ts';

/** The fields of a Raft server, extracted from its state. */
export interface RaftServerState extends RaftServerView {
  readonly leader: NodeId | null;
  /** The nodes that voted for it; empty except for candidates. */
  readonly votes: readonly NodeId[];
  /** For a leader, one value for each other member; null otherwise. */
  readonly nextIndex: Readonly<Record<NodeId, LogIndex>> | null;
  readonly matchIndex: Readonly<Record<NodeId, LogIndex>> | null;
  /** Null if the state does not contain them. */
  readonly members: readonly NodeId[] | null;
  /** Whether it's a follower that its own configuration doesn't include. */
  readonly isNonMember: boolean;
}

/** States are immutable, so the results are cached. */
const cache = new WeakMap<object, RaftServerState | null>();

/** Extracts the Raft fields from a node's state. Null if it isn't the state of a Raft server. */
export function readRaftState(state: unknown): RaftServerState | null {
  if (typeof state !== 'object' || state === null) return null;
  let server = cache.get(state);
  if (server === undefined) cache.set(state, (server = readServer(state)));
  return server;
}

/**
 * Reads the fields that every server has, and those that the course's own server and a learner's may store in
 * different places.
 */
function readServer(state: object): RaftServerState | null {
  const observed = observe(state);
  // A learner's log can contain anything.
  if (!observed?.log.entries.every(isRecord)) return null;
  const { role, ...rest } = state as Readonly<Record<string, unknown>>;
  const fields = isRecord(role) ? { ...rest, ...role } : rest;
  const isLeader = observed.role === 'leader';
  const isCandidate = observed.role === 'candidate' || observed.role === 'pre-candidate';
  const members = isNodeIds(fields['members']) ? fields['members'] : null;
  return {
    ...observed,
    leader: observed.role === 'follower' && typeof fields['leader'] === 'string' ? fields['leader'] : null,
    votes: isCandidate && isNodeIds(fields['votes']) ? fields['votes'] : [],
    nextIndex: isLeader ? indexesOf(fields['nextIndex']) : null,
    matchIndex: isLeader ? indexesOf(fields['matchIndex']) : null,
    members,
    isNonMember:
      observed.role === 'follower' &&
      typeof fields['self'] === 'string' &&
      members?.includes(fields['self']) === false,
  };
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isNodeIds = (value: unknown): value is readonly NodeId[] =>
  Array.isArray(value) && value.every((name) => typeof name === 'string');

const indexesOf = (value: unknown): Readonly<Record<NodeId, number>> | null =>
  isRecord(value) && Object.values(value).every((count) => typeof count === 'number')
    ? (value as Readonly<Record<NodeId, number>>)
    : null;

type RaftMessage = Message<unknown, unknown>;
type MessageOf<Kind> = RaftMessage & { readonly kind: Kind };

/** One step of a Raft server. The server can be a learner's, so it can break any rule. */
export interface RaftStep extends ObservedStep<unknown, RaftMessage> {
  readonly before: RaftServerState;
  readonly after: RaftServerState;
}

export function readRaftStep(step: ObservedStep): RaftStep | undefined {
  const [before, after] = [readRaftState(step.before), readRaftState(step.after)];
  return before && after ? ({ ...step, before, after } as RaftStep) : undefined;
}

export const membersOf = ({ after, states }: RaftStep): readonly NodeId[] =>
  after.members ?? Object.keys(states);

/** The message that a step handles and its senders, if it's of one of these kinds. */
export const received = <Kind extends RaftMessage['kind']>(
  { input }: ObservedStep,
  ...kinds: Kind[]
): (MessageOf<Kind> & { from: readonly NodeId[] }) | undefined =>
  input.kind === 'message' && isOfKind(input.message, kinds)
    ? { ...input.message, from: input.from }
    : undefined;

/** The first message of one of these kinds that a step sends, and its receiver. */
export function sentMessage<Kind extends RaftMessage['kind']>(
  { effects }: ObservedStep,
  ...kinds: Kind[]
): (MessageOf<Kind> & { to: NodeId }) | undefined {
  for (const effect of effects)
    if (effect.kind === 'send' && isOfKind(effect.message, kinds))
      return { ...effect.message, to: effect.to };
  return undefined;
}

const isOfKind = <Kind extends string>(message: unknown, kinds: Kind[]): message is MessageOf<Kind> =>
  isRecord(message) && kinds.includes(message['kind'] as Kind);

/** A short label for a key-value command: `x=1` for `set x 1`, `x+4` for `add x 4`. */
export const commandLabel = (command: unknown): string =>
  literalLabel(command)
    .replace(/^set (\S+) (\S+)$/, '$1=$2')
    .replace(/^add (\S+) (\S+)$/, '$1+$2')
    .replace(/^(\w+)-\w+ server=/, '$1 ');

/** A short label for a log entry: `x=1`, `no-op`, `n1 n2 n3`. */
export const entryLabel = (entry: Entry<unknown>): string =>
  entry.kind === 'configuration' && Array.isArray(entry.members)
    ? entry.members.join(' ')
    : commandLabel(formatEntry(entry));
