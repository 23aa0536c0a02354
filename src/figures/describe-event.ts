import { formatCount } from '../lib/text/format-count.ts';
import type { Log } from '../systems/raft/types.ts';
import { messageLabel, formatEvent } from '../sim/trace/format.ts';
import type { TraceEvent } from '../sim/trace/trace.ts';
import type { MessageFlight } from './cluster-state.ts';
import { formatEntryRange, formatMessageName, summarizeMessage } from './message-summary.ts';
import { readRaftState, type RaftServerState } from './raft-state.ts';
import { messageFlightOfEvent, clusterStateAfterEvents, type IndexedTrace } from './trace-index.ts';

/**
 * Describes an event in a sentence, including how the node's state changed and how it responded.
 *
 * @param index the event's index in the trace
 * @param until the exclusive end of the following events that count as its effects
 * @param formatData formats the contents of messages, to be shown instead of their names
 */
export function describeEvent(
  indexedTrace: IndexedTrace,
  index: number,
  until = index + 1,
  formatData?: (data: unknown) => string,
): string {
  const event = indexedTrace.trace.events[index];
  if (!event) return '';
  const clause = mainClause(indexedTrace, event, formatData);
  const changes = [
    ...('node' in event && 'state' in event ? stateChanges(indexedTrace, event, index) : []),
    ...responses(indexedTrace, event, index + 1, until),
  ];
  return capitalize(
    `${clause.replace(/\.$/, '')}${changes.length > 0 ? `: it ${joinPhrases(changes)}` : ''}.`,
  );
}

function mainClause(
  { index }: IndexedTrace,
  event: TraceEvent,
  formatData?: (data: unknown) => string,
): string {
  if (event.kind === 'broke' && event.isUnwritten) return `${event.node} waits for your code`;
  if (event.kind === 'timer') return `${event.node}’s ${event.timer} timer fires`;
  const message = 'id' in event ? index.ofMessage.get(event.id)?.[0] : undefined;
  const named = (id: number) => (message ? nameInSentence(message, formatData) : messageLabel(id, undefined));
  // A handwritten trace can contain unknown kinds of events.
  const clause = formatEvent(event, named, formatData) ?? String(event.kind);
  if (event.kind !== 'deliver' || !message) return clause;
  const { kind, says } = summarizeMessage(message.message, message.role);
  return kind === 'granted' || kind === 'refused' ? `${clause} (${says})` : clause;
}

/** Unknown kinds of messages are identified by their ID. */
function nameInSentence(
  { id, message, role }: MessageFlight,
  formatData?: (data: unknown) => string,
): string {
  const summary = summarizeMessage(message, role);
  if (formatData && ['other', 'request', 'answer'].includes(summary.kind))
    return `the ${role === 'reply' ? 'response' : role} “${formatData(message)}”`;
  return summary.kind === 'other' ? messageLabel(id, message) : formatMessageName(summary);
}

/** The changes in a Raft server's state, as verb phrases: `advances to term 3`, `votes for n1`. */
function stateChanges(
  indexedTrace: IndexedTrace,
  event: TraceEvent & { readonly node: string },
  index: number,
): string[] {
  const after = readRaftState('state' in event ? event.state : null);
  if (!after || event.kind === 'start') return [];
  const before = readRaftState(clusterStateAfterEvents(indexedTrace, index).nodes.get(event.node)?.state);
  if (!before) return [];
  const clusterSize = indexedTrace.trace.nodes.length;
  return [
    ...roleChanges(before, after, clusterSize),
    ...logChanges(before.log, after.log),
    ...(after.commitIndex > before.commitIndex
      ? [
          `learns that ${formatEntryRange(before.commitIndex + 1, after.commitIndex)} ${before.commitIndex + 1 === after.commitIndex ? 'is' : 'are'} committed`,
        ]
      : []),
  ];
}

/** The node's immediate response as a verb phrase, if it's worth mentioning. */
function responses(indexedTrace: IndexedTrace, event: TraceEvent, from: number, until: number): string[] {
  const sentCount = indexedTrace.trace.events.slice(from, until).filter(({ kind }) => kind === 'send').length;
  if (event.kind === 'timer' && sentCount > 0 && !isElection(event))
    return [`sends ${formatCount(sentCount, 'message')}`];
  if (event.kind !== 'deliver') return [];
  const received = messageFlightOfEvent(indexedTrace, from - 1);
  const isResponse = (flight: MessageFlight | undefined) =>
    flight?.from === event.node && flight.to === event.from;
  for (let at = from; at < until; at++) {
    const flight = messageFlightOfEvent(indexedTrace, at);
    if (!flight || !isResponse(flight)) continue;
    const { kind, says } = summarizeMessage(flight.message, flight.role);
    if (kind === 'refused') return ['rejects the request'];
    if (kind === 'answer' && received?.role === 'request') return [`responds with ${says}`];
    if (kind === 'granted' && isPreVote(received)) return ['grants the pre-vote'];
  }
  return received?.role === 'request' && sentCount > 0 ? [`sends ${formatCount(sentCount, 'message')}`] : [];
}

/** A candidate always requests votes from all other servers, so the sentence doesn't mention it. */
const isElection = ({ timer }: { readonly timer: string }): boolean => /elect/i.test(timer);

const isPreVote = (flight: MessageFlight | undefined): boolean =>
  flight !== undefined && summarizeMessage(flight.message, flight.role).kind === 'pre-vote';

function roleChanges(before: RaftServerState, after: RaftServerState, clusterSize: number): string[] {
  const { currentTerm: term, role } = after;
  const changes: string[] = [];
  if (role !== before.role || (role === 'candidate' && term > before.currentTerm)) {
    if (role === 'candidate') return [`becomes a candidate in term ${term}`];
    if (role === 'pre-candidate') return [`starts a pre-vote for term ${term + 1}`];
    if (role === 'leader') return [`wins the election, becomes leader of term ${term}`];
    changes.push(before.role === 'leader' ? 'steps down' : 'reverts to follower');
  }
  if (term > before.currentTerm) changes.push(`advances to term ${term}`);
  if (after.votedFor !== null && (after.votedFor !== before.votedFor || term > before.currentTerm))
    changes.push(`votes for ${after.votedFor}`);
  if (after.votes.length > before.votes.length && before.votes.length > 0)
    changes.push(`has ${after.votes.length} of ${after.members?.length ?? clusterSize} votes`);
  if (after.leader !== null && after.leader !== before.leader) changes.push(`follows ${after.leader}`);
  return changes;
}

function logChanges(before: Log<unknown>, after: Log<unknown>): string[] {
  if (before.entries === after.entries) return [];
  const changes: string[] = [];
  const [oldLast, last] = [before, after].map(({ after: { index }, entries }) => index + entries.length) as [
    number,
    number,
  ];
  const same = sameUpTo(before, after, Math.min(oldLast, last));
  if (after.after.index > before.after.index)
    changes.push(`compacts its log up to entry ${after.after.index} into a snapshot`);
  if (same < oldLast && after.after.index <= same)
    changes.push(`removes ${formatEntryRange(same + 1, oldLast)}`);
  const from = Math.max(same, after.after.index);
  if (last > from) changes.push(`appends ${formatEntryRange(from + 1, last)}`);
  return changes;
}

/** The last index up to which two logs have the same entries. */
function sameUpTo(one: Log<unknown>, other: Log<unknown>, last: number): number {
  const start = Math.max(one.after.index, other.after.index);
  let same = start;
  while (same < last) {
    const [left, right] = [one.entries[same - one.after.index], other.entries[same - other.after.index]];
    if (left !== right && left?.term !== right?.term) break;
    same += 1;
  }
  return Math.min(same, Math.max(last, start));
}

const joinPhrases = (verbs: readonly string[]): string =>
  verbs.length < 2 ? verbs.join('') : `${verbs.slice(0, -1).join(', ')}, and ${verbs.at(-1)}`;

/** Capitalizes only a leading article, so that node names stay in lowercase. */
const capitalize = (sentence: string): string =>
  sentence.replace(/^(the|a|an) /, (word) => word[0]!.toUpperCase() + word.slice(1));
