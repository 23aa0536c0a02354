import type { NodeId, TraceEvent } from '../../sim/index.ts';
import { abbreviateCommand } from '../../sim/trace/node-summary.ts';
import { describeEvent } from '../describe-event.ts';
import { readRaftState, type RaftServerState } from '../raft-state.ts';
import { clusterStateAfterEvents } from '../trace-index.ts';
import { summarizeNode, type NodeSummaryWithDigest } from '../node-summaries.ts';
import { messageLabel } from '../message-labels.ts';
import type { TimelineModel } from './segments.ts';

const numberWords = ['none', 'one', 'two', 'three', 'four', 'five', 'six', 'seven'];

/**
 * Describes a step in plain English, for a reader who doesn't know the protocol.
 *
 * @param stepIndex an index into the steps of the trace, or -1 before the first step
 */
export function describeStep(model: TimelineModel, stepIndex: number): string {
  const step = model.indexedTrace.steps[stepIndex];
  const sync = step && model.indexedTrace.trace.events.slice(step.start, step.end).find(isSyncing);
  const wait = sync ? ` ${sync.node} waits for its disk, which takes ${sync.until - sync.at} ms.` : '';
  return `${describeInput(model, stepIndex)}${wait}`;
}

const isSyncing = (event: TraceEvent) => event.kind === 'syncing';

function describeInput(model: TimelineModel, stepIndex: number): string {
  const { indexedTrace } = model;
  const step = indexedTrace.steps[stepIndex];
  if (!step) return 'Nothing has happened yet.';
  const input = indexedTrace.trace.events[step.start]!;
  if (!('node' in input)) return describeEvent(indexedTrace, step.start, step.end);
  const { node, kind } = input;
  const [before, after] = [step.start, step.end].map((event) =>
    readRaftState(clusterStateAfterEvents(indexedTrace, event).nodes.get(node)?.state),
  );
  if (kind === 'crash' && before?.role === 'leader')
    return `${node} crashes. The followers won’t notice until an election timer fires.`;
  if (kind === 'start' && step.at > 0) {
    const isEmpty = Object.keys(input.disk).length === 0;
    return `${node} restarts${isEmpty ? ' with empty state' : ' and recovers its state from disk'}.`;
  }
  if (kind === 'retry') return `${node} has no response yet, so it retries with ${input.to}.`;
  const from = kind === 'deliver' ? input.from : '';
  const description =
    before && after && kind !== 'start'
      ? describeServerChange(model, { node, from, before, after })
      : undefined;
  return (
    description ?? describeDelivery(model, stepIndex) ?? describeEvent(indexedTrace, step.start, step.end)
  );
}

interface ServerChange {
  readonly node: NodeId;
  /** The sender of the message that caused the change, or an empty string. */
  readonly from: NodeId;
  readonly before: RaftServerState;
  readonly after: RaftServerState;
}

function describeServerChange(
  { indexedTrace }: TimelineModel,
  { node, from, before, after }: ServerChange,
): string | undefined {
  const all = after.members?.length ?? indexedTrace.trace.nodes.length;
  const votes = (count: number) => `${numberWords[count] ?? count} of ${numberWords[all] ?? all}`;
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
  return describeLogChange(node, from, before, after, (index) => formatEntryAt(log, index));
}

function describeLogChange(
  node: NodeId,
  from: NodeId,
  before: RaftServerState,
  after: RaftServerState,
  entry: (index: number) => string,
): string | undefined {
  const lastIndexOf = ({ log }: RaftServerState) => log.after.index + log.entries.length;
  const termAt = ({ log }: RaftServerState, index: number) => log.entries[index - 1 - log.after.index]?.term;
  const [old, length] = [lastIndexOf(before), lastIndexOf(after)];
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

function formatEntryAt(log: RaftServerState['log'], index: number): string {
  const entry = log.entries[index - 1 - log.after.index];
  if (entry === undefined) return `entry ${index}`;
  return entry.kind === 'no-op' ? `the no-op entry of term ${entry.term}` : `“${abbreviateCommand(entry)}”`;
}

/** The fallback for any system: describes the message that arrived and how the receiver's summary changed. */
function describeDelivery(
  { indexedTrace, messages, requests }: TimelineModel,
  stepIndex: number,
): string | undefined {
  const { start, end } = indexedTrace.steps[stepIndex]!;
  const input = indexedTrace.trace.events[start]!;
  if (input.kind === 'invoke') return `${input.node} requests “${abbreviateCommand(input.command)}”.`;
  const flight = indexedTrace.index.flights.find(({ end }) => end?.event === start);
  if (!flight) return undefined;
  const { from, to, end: arrival } = flight;
  const { words } = messages.find((message) => message.flight === flight) ?? messageLabel(flight);
  if (arrival?.lost != null) return `“${words}” from ${from} to ${to} is lost.`;
  if (flight.role === 'reply') {
    const original = requests.find(({ client, request }) => client === to && request === flight.request);
    return original?.responseStep === stepIndex
      ? `${to} receives the response: “${original.words}” is ${original.end === 'done' ? 'done' : 'rejected'}.`
      : `${from} replies to ${to}: “${words}”.`;
  }
  const [before, after] = [start, end].map((event) =>
    summarizeNode(clusterStateAfterEvents(indexedTrace, event).nodes.get(to)?.state),
  ) as [NodeSummaryWithDigest, NodeSummaryWithDigest];
  return `${to} receives “${words}” from ${from}${describeSummaryChange(before, after)}.`;
}

function describeSummaryChange(before: NodeSummaryWithDigest, after: NodeSummaryWithDigest): string {
  const formatRows = ({ rows }: NodeSummaryWithDigest) =>
    rows
      .map(({ cells }) => cells.map(({ words }) => words).join(', '))
      .filter(Boolean)
      .join(' and ');
  if (formatRows(after) !== formatRows(before) && formatRows(after) !== '')
    return `, and now holds ${formatRows(after)}`;
  return after.says !== before.says && after.says ? ` (now: ${after.says})` : '';
}
