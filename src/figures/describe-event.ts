import type { Log } from '../systems/raft/types.ts';
import { nameMessage, formatEvent } from '../sim/trace/format.ts';
import type { TraceEvent } from '../sim/trace/trace.ts';
import type { Flight } from './cluster-state.ts';
import { entriesInWords, nameInWords, summarize } from './message-summary.ts';
import { serverOf, type ServerFrame } from './raft-state.ts';
import { flightAt, latestStep, stateAfter, type IndexedTrace } from './trace-index.ts';

/** The latest step in a sentence or, in the middle of one, its latest event. Empty before the first. */
export function lastSentence(frames: IndexedTrace, event: number): string {
  const step = frames.steps[latestStep(frames.steps, event)];
  if (!step) return '';
  return event < step.end ? sentenceOf(frames, event - 1) : sentenceOf(frames, step.start, step.end);
}

/**
 * An event in a sentence, with its effects: what changed in the node's state, and what it did immediately, up to
 * `until`.
 * @param say returns data in words, in place of names for messages
 */
export function sentenceOf(
  frames: IndexedTrace,
  index: number,
  until = index + 1,
  say?: (data: unknown) => string,
): string {
  const event = frames.trace.events[index];
  if (!event) return '';
  const told = tell(frames, event, say);
  const came = [
    ...('node' in event && 'state' in event ? whatCame(frames, event, index) : []),
    ...whatFollowed(frames, event, index + 1, until),
  ];
  return capital(`${told.replace(/\.$/, '')}${came.length > 0 ? `: it ${inARow(came)}` : ''}.`);
}

function tell({ index }: IndexedTrace, event: TraceEvent, say?: (data: unknown) => string): string {
  if (event.kind === 'broke' && event.isUnwritten) return `${event.node} waits for your code`;
  if (event.kind === 'timer') return `${event.node}’s ${event.timer} timer fires`;
  const message = 'id' in event ? index.ofMessage.get(event.id)?.[0] : undefined;
  const named = (id: number) => (message ? nameInSentence(message, say) : nameMessage(id, undefined));
  // A trace can be made by hand, with unknown kinds of events.
  const told = formatEvent(event, named, say) ?? String(event.kind);
  if (event.kind !== 'deliver' || !message) return told;
  const { kind, says } = summarize(message.message, message.role);
  return kind === 'granted' || kind === 'refused' ? `${told} (${says})` : told;
}

/** Unknown messages have a number that identifies them. */
function nameInSentence({ id, message, role }: Flight, say?: (data: unknown) => string): string {
  const summary = summarize(message, role);
  if (say && ['other', 'request', 'answer'].includes(summary.kind))
    return `the ${role === 'reply' ? 'response' : role} “${say(message)}”`;
  return summary.kind === 'other' ? nameMessage(id, message) : nameInWords(summary);
}

/** The changes in a node's state, as verbs: `moves on to term 3`, `votes for n1`. */
function whatCame(
  frames: IndexedTrace,
  event: TraceEvent & { readonly node: string },
  index: number,
): string[] {
  const after = serverOf('state' in event ? event.state : null);
  if (!after || event.kind === 'start') return [];
  const before = serverOf(stateAfter(frames, index).nodes.get(event.node)?.state);
  if (!before) return [];
  const of = frames.trace.nodes.length;
  return [
    ...roleCame(before, after, of),
    ...logCame(before.log, after.log),
    ...(after.commitIndex > before.commitIndex
      ? [
          `learns that ${entriesInWords(before.commitIndex + 1, after.commitIndex)} ${before.commitIndex + 1 === after.commitIndex ? 'is' : 'are'} committed`,
        ]
      : []),
  ];
}

/** The node's immediate answer, if its content is interesting. */
function whatFollowed(frames: IndexedTrace, event: TraceEvent, from: number, until: number): string[] {
  const told = frames.trace.events.slice(from, until).filter(({ kind }) => kind === 'send').length;
  if (event.kind === 'timer' && told > 0 && !isElection(event)) return [`sends ${count(told, 'message')}`];
  if (event.kind !== 'deliver') return [];
  const asked = flightAt(frames, from - 1);
  const isAnswer = (flight: Flight | undefined) => flight?.from === event.node && flight.to === event.from;
  for (let at = from; at < until; at++) {
    const flight = flightAt(frames, at);
    if (!flight || !isAnswer(flight)) continue;
    const { kind, says } = summarize(flight.message, flight.role);
    if (kind === 'refused') return ['rejects the request'];
    if (kind === 'answer' && asked?.role === 'request') return [`responds with ${says}`];
    if (kind === 'granted' && isQuestion(asked)) return ['grants the pre-vote'];
  }
  return asked?.role === 'request' && told > 0 ? [`sends ${count(told, 'message')}`] : [];
}

/** A candidate always asks all others, so the sentence does not mention it. */
const isElection = ({ timer }: { readonly timer: string }): boolean => /elect/i.test(timer);

const isQuestion = (flight: Flight | undefined): boolean =>
  flight !== undefined && summarize(flight.message, flight.role).kind === 'pre-vote';

function roleCame(before: ServerFrame, after: ServerFrame, of: number): string[] {
  const { currentTerm: term, role } = after;
  const came: string[] = [];
  if (role !== before.role || (role === 'candidate' && term > before.currentTerm)) {
    if (role === 'candidate') return [`becomes a candidate in term ${term}`];
    if (role === 'pre-candidate') return [`starts a pre-vote for term ${term + 1}`];
    if (role === 'leader') return [`wins the election, becomes leader of term ${term}`];
    came.push(before.role === 'leader' ? 'steps down' : 'reverts to follower');
  }
  if (term > before.currentTerm) came.push(`advances to term ${term}`);
  if (after.votedFor !== null && (after.votedFor !== before.votedFor || term > before.currentTerm))
    came.push(`votes for ${after.votedFor}`);
  if (after.votes.length > before.votes.length && before.votes.length > 0)
    came.push(`has ${after.votes.length} of ${after.members?.length ?? of} votes`);
  if (after.leader !== null && after.leader !== before.leader) came.push(`follows ${after.leader}`);
  return came;
}

function logCame(before: Log<unknown>, after: Log<unknown>): string[] {
  if (before.entries === after.entries) return [];
  const came: string[] = [];
  const [oldLast, last] = [before, after].map(({ after: { index }, entries }) => index + entries.length) as [
    number,
    number,
  ];
  const same = sameUpTo(before, after, Math.min(oldLast, last));
  if (after.after.index > before.after.index)
    came.push(`compacts its log up to entry ${after.after.index} into a snapshot`);
  if (same < oldLast && after.after.index <= same) came.push(`removes ${entriesInWords(same + 1, oldLast)}`);
  const from = Math.max(same, after.after.index);
  if (last > from) came.push(`appends ${entriesInWords(from + 1, last)}`);
  return came;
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

const inARow = (verbs: readonly string[]): string =>
  verbs.length < 2 ? verbs.join('') : `${verbs.slice(0, -1).join(', ')}, and ${verbs.at(-1)}`;

/** Leaves the names of nodes in lower case. */
const capital = (sentence: string): string =>
  sentence.replace(/^(the|a|an) /, (word) => word[0]!.toUpperCase() + word.slice(1));

export const count = (number: number, one: string, many = `${one}s`): string =>
  `${number} ${number === 1 ? one : many}`;
