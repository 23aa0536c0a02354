import type { NodeId, TraceEvent } from '../../sim/index.ts';
import { abbreviateCommand } from '../../sim/trace/node-summary.ts';
import { sentenceOf } from '../describe-event.ts';
import { serverOf, type ServerFrame } from '../raft-state.ts';
import { stateAfter } from '../trace-index.ts';
import { headOf, type Read } from './node-summaries.ts';
import { messageLabel } from './message-labels.ts';
import type { TimelineModel } from './segments.ts';

const numbers = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];

/** A step in plain words, for a reader who does not know the protocol. */
export function tellStep(story: TimelineModel, nth: number): string {
  const step = story.frames.steps[nth];
  const waits = step && story.frames.trace.events.slice(step.start, step.end).find(isSyncing);
  const wait = waits ? ` ${waits.node} waits for its disk, which takes ${waits.until - waits.at} ms.` : '';
  return `${tellInput(story, nth)}${wait}`;
}

const isSyncing = (event: TraceEvent) => event.kind === 'syncing';

function tellInput(story: TimelineModel, nth: number): string {
  const { frames } = story;
  const step = frames.steps[nth];
  if (!step) return 'Nothing has happened yet.';
  const input = frames.trace.events[step.start]!;
  if (!('node' in input)) return sentenceOf(frames, step.start, step.end);
  const { node, kind } = input;
  const [before, after] = [step.start, step.end].map((event) =>
    serverOf(stateAfter(frames, event).nodes.get(node)?.state),
  );
  if (kind === 'crash' && before?.role === 'leader')
    return `${node} crashes. The followers won’t notice until an election timer fires.`;
  if (kind === 'start' && step.at > 0) {
    const isEmpty = Object.keys(input.disk).length === 0;
    return `${node} restarts${isEmpty ? ' with empty state' : ' and recovers its state from disk'}.`;
  }
  if (kind === 'retry') return `${node} has no response yet, so it retries with ${input.to}.`;
  const from = kind === 'deliver' ? input.from : '';
  const told =
    before && after && kind !== 'start' ? tellServer(story, { node, from, before, after }) : undefined;
  return told ?? tellMessage(story, nth) ?? sentenceOf(frames, step.start, step.end);
}

interface Change {
  readonly node: NodeId;
  /** The sender of the message; empty if there was none. */
  readonly from: NodeId;
  readonly before: ServerFrame;
  readonly after: ServerFrame;
}

function tellServer({ frames }: TimelineModel, { node, from, before, after }: Change): string | undefined {
  const all = after.members?.length ?? frames.trace.nodes.length;
  const votes = (many: number) => `${numbers[many] ?? many} of ${numbers[all] ?? all}`;
  const { currentTerm: term, log } = after;
  const isNewTerm = term > before.currentTerm;
  if (after.role === 'leader' && before.role !== 'leader')
    return from === ''
      ? `${node} becomes leader of term ${term}.`
      : `${from} votes for ${node}: ${votes(before.votes.length + 1)}, a majority. ${node} becomes leader of term ${term}.`;
  if (after.role === 'candidate' && (before.role !== 'candidate' || isNewTerm))
    return `${node} becomes a candidate in term ${term}. It votes for itself and sends RequestVote to the others.`;
  if (after.role === 'pre-candidate' && before.role !== 'pre-candidate')
    return `${node}’s election timer fires. It sends PreVote to check whether it could win an election.`;
  if (after.votes.length > before.votes.length)
    return `${from} votes for ${node}: ${votes(after.votes.length)}.`;
  if (after.votedFor !== null && after.votedFor !== node && (after.votedFor !== before.votedFor || isNewTerm))
    return `${node} votes for ${after.votedFor} in term ${term}.`;
  if (before.role === 'leader' && after.role !== 'leader')
    return `${node} sees the higher term ${term} and steps down.`;
  return tellLog(node, from, before, after, (index) => entryIn(log, index));
}

function tellLog(
  node: NodeId,
  from: NodeId,
  before: ServerFrame,
  after: ServerFrame,
  entry: (index: number) => string,
): string | undefined {
  const ends = ({ log }: ServerFrame) => log.after.index + log.entries.length;
  const termAt = ({ log }: ServerFrame, index: number) => log.entries[index - 1 - log.after.index]?.term;
  const [old, length] = [ends(before), ends(after)];
  if (after.log.after.index > old)
    return `${node} installs ${from}’s snapshot, which covers the log up to entry ${after.log.after.index}.`;
  for (
    let index = Math.max(before.log.after.index, after.log.after.index) + 1;
    index <= Math.min(old, length);
    index++
  )
    if (termAt(before, index) !== termAt(after, index))
      return `${node} discards the entries that conflict with ${from}’s log, and appends ${entry(index)}.`;
  const isCommitted = after.commitIndex > before.commitIndex;
  if (isCommitted && after.role === 'leader')
    return `${from === '' ? '' : `${from} acknowledges: `}${entry(after.commitIndex)} is stored on a majority, so it’s committed.`;
  if (length > old)
    return after.role === 'leader'
      ? `${node} appends ${entry(length)} to its log and sends AppendEntries to the followers.`
      : `${node} appends ${entry(length)} to its log.`;
  return isCommitted ? `${node} learns that ${entry(after.commitIndex)} is committed.` : undefined;
}

function entryIn(log: ServerFrame['log'], index: number): string {
  const entry = log.entries[index - 1 - log.after.index];
  if (entry === undefined) return `entry ${index}`;
  return entry.kind === 'no-op' ? `the no-op entry of term ${entry.term}` : `“${abbreviateCommand(entry)}”`;
}

/** For any system: what arrived, and what the node holds since. */
function tellMessage({ frames, messages, requests }: TimelineModel, nth: number): string | undefined {
  const { start, end } = frames.steps[nth]!;
  const input = frames.trace.events[start]!;
  if (input.kind === 'invoke') return `${input.node} requests “${abbreviateCommand(input.command)}”.`;
  const flight = frames.index.flights.find(({ end }) => end?.event === start);
  if (!flight) return undefined;
  const { from, to, end: arrival } = flight;
  const { words } = messages.find((message) => message.flight === flight) ?? messageLabel(flight);
  if (arrival?.lost != null) return `“${words}” from ${from} to ${to} is lost.`;
  if (flight.role === 'reply') {
    const asked = requests.find(({ client, request }) => client === to && request === flight.request);
    return asked?.answered === nth
      ? `${to} receives the response: “${asked.words}” is ${asked.end === 'done' ? 'done' : 'rejected'}.`
      : `${from} replies to ${to}: “${words}”.`;
  }
  const [before, after] = [start, end].map((event) =>
    headOf(stateAfter(frames, event).nodes.get(to)?.state),
  ) as [Read, Read];
  return `${to} receives “${words}” from ${from}${since(before, after)}.`;
}

function since(before: Read, after: Read): string {
  const held = ({ rows }: Read) =>
    rows
      .map(({ cells }) => cells.map(({ words }) => words).join(', '))
      .filter(Boolean)
      .join(' and ');
  if (held(after) !== held(before) && held(after) !== '') return `, and now holds ${held(after)}`;
  return after.says !== before.says && after.says ? ` (now: ${after.says})` : '';
}
