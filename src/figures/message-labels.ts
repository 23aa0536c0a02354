import { abbreviateCommand } from '../sim/trace/node-summary.ts';
import type { MessageFlight } from './cluster-state.ts';
import { abbreviateMessage } from './message-summary.ts';

/** The label of a message in a diagram. */
export interface MessageLabel {
  readonly words: string;
  /** What a Raft or Aeron message is, for code that must not depend on the wording of its label. */
  readonly type?:
    | 'PreVote'
    | 'RequestVote'
    | 'voteGranted'
    | 'voteDenied'
    | 'entries'
    | 'heartbeat'
    | 'ack'
    | 'nack'
    | 'redirect';
  readonly tone: 'asks' | 'yes' | 'no' | 'tells';
}

type Fields = Readonly<Record<string, unknown>>;

/** Messages are immutable, so their labels are cached. */
const cache = new WeakMap<object, MessageLabel>();

/** The label of any message. It accepts malformed messages, because they may come from a learner's code. */
export function messageLabel({ message, role }: Pick<MessageFlight, 'message' | 'role'>): MessageLabel {
  if (typeof message !== 'object' || message === null) return computeLabel(message, role);
  let label = cache.get(message);
  if (!label) cache.set(message, (label = computeLabel(message, role)));
  return label;
}

function computeLabel(message: unknown, role: MessageFlight['role']): MessageLabel {
  if (role === 'request') return { words: abbreviateCommand(message), tone: 'asks' };
  const fields = (typeof message === 'object' && message !== null ? message : {}) as Fields;
  if (role === 'reply') return responseLabel(message, fields);
  try {
    return raftLabel(fields) ?? aeronLabel(fields) ?? genericLabel(message, fields);
  } catch {
    // A learner's message can have the same `kind` as one of the course's, but different fields.
    return genericLabel(message, {});
  }
}

function responseLabel(message: unknown, { kind, leader, output }: Fields): MessageLabel {
  if (kind === 'not-leader')
    return {
      words: typeof leader === 'string' ? `redirect to ${leader}` : 'leader unknown',
      type: 'redirect',
      tone: 'no',
    };
  if (kind === 'refused') return { words: 'rejected', tone: 'no' };
  if (kind !== 'done') return { words: abbreviateMessage(message, 14), tone: 'yes' };
  return {
    words: output === undefined || typeof output === 'object' ? 'done' : abbreviateMessage(output, 10),
    tone: 'yes',
  };
}

const voteReply = (isGranted: unknown): MessageLabel =>
  isGranted === true
    ? { words: 'granted', type: 'voteGranted', tone: 'yes' }
    : { words: 'denied', type: 'voteDenied', tone: 'no' };

function raftLabel(fields: Fields): MessageLabel | undefined {
  const { kind, voteGranted, success, entries } = fields;
  switch (kind) {
    case 'PreVote':
      return { words: 'PreVote', type: 'PreVote', tone: 'asks' };
    case 'RequestVote':
      return { words: 'RequestVote', type: 'RequestVote', tone: 'asks' };
    case 'PreVoteReply':
    case 'RequestVoteReply':
      return voteReply(voteGranted);
    case 'AppendEntriesReply':
      return success === true
        ? { words: 'ack', type: 'ack', tone: 'yes' }
        : { words: 'rejected', type: 'nack', tone: 'no' };
    case 'AppendEntries':
      return {
        ...appendEntriesLabel(Array.isArray(entries) ? (entries as Fields[]) : []),
        tone: 'tells',
      };
    case 'InstallSnapshot':
      return { words: 'InstallSnapshot', tone: 'tells' };
    case 'InstallSnapshotReply':
      return { words: `ok ${String(fields['matchIndex'])}`, tone: 'tells' };
    case 'TimeoutNow':
      return { words: 'TimeoutNow', tone: 'tells' };
    default:
      return undefined;
  }
}

/** Labels Aeron's messages like their Raft counterparts. */
function aeronLabel(fields: Fields): MessageLabel | undefined {
  const { kind, code, vote, leadershipTermId, entries } = fields;

  switch (kind) {
    case 'SessionConnectRequest':
      return { words: 'connect request', tone: 'asks' };
    case 'SessionEvent':
      if (code === 'OK') return { words: 'connected', tone: 'yes' };
      if (code === 'REDIRECT') return { words: 'redirect', type: 'redirect', tone: 'no' };
      return { words: String(code).toLowerCase(), tone: 'no' };
    case 'CanvassPosition':
      return { words: 'CanvassPosition', tone: 'tells' };
    case 'Vote':
      return voteReply(vote);
    case 'NewLeadershipTerm':
      return {
        words: `NewLeadershipTerm ${String(leadershipTermId)}`,
        type: 'heartbeat',
        tone: 'tells',
      };
    case 'AppendPosition':
      return { words: 'ack', type: 'ack', tone: 'yes' };
    case 'CommitPosition':
      return { words: 'committed', tone: 'tells' };
    case 'Log': {
      const commands = (entries as Fields[]).flatMap(({ payload }) =>
        payload ? [abbreviateCommand((payload as Fields)['says'])] : [],
      );
      return { words: `append ${commands[0] ?? 'entry'}`, type: 'entries', tone: 'tells' };
    }
    default:
      return undefined;
  }
}

function appendEntriesLabel(entries: readonly Fields[]): Omit<MessageLabel, 'tone'> {
  const commands = entries.filter(({ kind }) => kind !== 'no-op').map((entry) => abbreviateCommand(entry));

  const words =
    commands.length > 0
      ? `AppendEntries ${commands.slice(0, 3).join(' ')}`
      : entries.length > 0
        ? 'AppendEntries'
        : 'heartbeat';
  return { words, type: commands.length > 0 ? 'entries' : 'heartbeat' };
}

/** The fallback for other systems. An error shows its reason: `no: not enough replicas`. */
function genericLabel(message: unknown, { error }: Fields): MessageLabel {
  if (typeof error === 'string')
    return { words: `no: ${error.toLowerCase().replaceAll('_', ' ')}`, tone: 'no' };
  return { words: abbreviateMessage(message, 20), tone: 'tells' };
}
