import { abbreviateCommand } from '../../sim/trace/node-summary.ts';
import type { Flight } from '../cluster-state.ts';
import { inFewWords } from '../message-summary.ts';

/** The label of a message on a timeline. */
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
    | 'staleTerm'
    | 'redirect';
  readonly tone: 'asks' | 'yes' | 'no' | 'tells';
  /** The term or the command that gives it its colour. */
  readonly hue?: string;
}

type Fields = Readonly<Record<string, unknown>>;

/** Messages are immutable, so each is read only once. */
const read = new WeakMap<object, MessageLabel>();

export function messageLabel({ message, role }: Pick<Flight, 'message' | 'role'>): MessageLabel {
  if (typeof message !== 'object' || message === null) return readSaid(message, role);
  let said = read.get(message);
  if (!said) read.set(message, (said = readSaid(message, role)));
  return said;
}

function readSaid(message: unknown, role: Flight['role']): MessageLabel {
  if (role === 'request')
    return { words: abbreviateCommand(message), tone: 'asks', hue: abbreviateCommand(message) };
  const fields = (typeof message === 'object' && message !== null ? message : {}) as Fields;
  if (role === 'reply') return answered(message, fields);
  try {
    return raftSaid(fields) ?? aeronSaid(fields) ?? otherSaid(message, fields);
  } catch {
    // A learner's message can have the name of one of the course's, and say something else.
    return otherSaid(message, {});
  }
}

function answered(message: unknown, { kind, leader, output }: Fields): MessageLabel {
  if (kind === 'not-leader')
    return {
      words: typeof leader === 'string' ? `redirect to ${leader}` : 'leader unknown',
      type: 'redirect',
      tone: 'no',
    };
  if (kind === 'refused') return { words: 'rejected', tone: 'no' };
  if (kind !== 'done') return { words: inFewWords(message, 14), tone: 'yes' };
  return {
    words: output === undefined || typeof output === 'object' ? 'done' : inFewWords(output, 10),
    tone: 'yes',
  };
}

const voteReply = (isGranted: unknown): MessageLabel =>
  isGranted === true
    ? { words: 'granted', type: 'voteGranted', tone: 'yes' }
    : { words: 'denied', type: 'voteDenied', tone: 'no' };

function raftSaid(fields: Fields): MessageLabel | undefined {
  const { kind, term, voteGranted, success, entries } = fields;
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
      return { ...storing(Array.isArray(entries) ? (entries as Fields[]) : [], term), tone: 'tells' };
    case 'InstallSnapshot':
      return { words: 'InstallSnapshot', tone: 'tells', hue: `term ${String(term)}` };
    case 'TimeoutNow':
      return { words: 'TimeoutNow', tone: 'tells', hue: `term ${String(term)}` };
    default:
      return undefined;
  }
}

/** Aeron's messages do the same as Raft's, under other names. */
function aeronSaid(fields: Fields): MessageLabel | undefined {
  const { kind, code, vote, leadershipTermId, entries } = fields;
  const hue = `term ${String(leadershipTermId)}`;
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
        hue,
      };
    case 'AppendPosition':
      return { words: 'ack', type: 'ack', tone: 'yes' };
    case 'CommitPosition':
      return { words: 'committed', tone: 'tells', hue };
    case 'Log': {
      const says = (entries as Fields[]).flatMap(({ payload }) =>
        payload ? [abbreviateCommand((payload as Fields)['says'])] : [],
      );
      return { words: `append ${says[0] ?? 'entry'}`, type: 'entries', tone: 'tells', hue };
    }
    default:
      return undefined;
  }
}

function storing(entries: readonly Fields[], term: unknown): Omit<MessageLabel, 'tone'> {
  const commands = entries.filter(({ kind }) => kind !== 'no-op').map((entry) => abbreviateCommand(entry));
  const last = entries.at(-1)?.['term'] ?? term;
  const words =
    commands.length > 0
      ? `AppendEntries ${commands.slice(0, 3).join(' ')}`
      : entries.length > 0
        ? 'AppendEntries'
        : 'heartbeat';
  return { words, type: commands.length > 0 ? 'entries' : 'heartbeat', hue: `term ${String(last)}` };
}

/** A refusal names its reason: `no: not enough replicas`. */
function otherSaid(message: unknown, { error }: Fields): MessageLabel {
  if (typeof error === 'string')
    return { words: `no: ${error.toLowerCase().replaceAll('_', ' ')}`, tone: 'no' };
  const words = inFewWords(message, 20);
  const command = /(?:^| )([A-Z])(?:$| )/.exec(words)?.[1];
  return { words, tone: 'tells', ...(command !== undefined && { hue: command }) };
}

/** Whether an answer says that the term of the message is over. */
export function isOutdated({ message }: Flight, answer: Flight): boolean {
  const [old, now] = [message, answer.message].map((each) => (each as Fields | null)?.['term']);
  return isRefusal(answer) && Number(old) < Number(now);
}

export const isRefusal = (flight: Flight): boolean => messageLabel(flight).tone === 'no';
export const isVote = ({ message }: Flight): boolean =>
  /^(PreVoteReply|RequestVoteReply|Vote)$/.test(String((message as Fields | null)?.['kind']));
