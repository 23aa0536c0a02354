import { capitalize } from '../../lib/text/capitalize.ts';
import { formatList } from '../../lib/text/format-list.ts';
import { subjectOf, type Subject } from '../../lib/text/subject.ts';
import type { LossReason, NodeId } from '../../sim/index.ts';

import { lastIndex } from '../../systems/raft/log.ts';
import type { MessageFlight } from '../cluster-state.ts';
import { messageLabel } from '../message-labels.ts';
import { formatEntryRange, summarizeMessage } from '../message-summary.ts';
import { explainRaftStep, type RaftStep } from '../raft-reasons.ts';
import { nodeRole, readRaftState } from '../raft-state.ts';
import { clusterStateAfterEvents, stepIndexOfEvent, type IndexedTrace } from '../trace-index.ts';
import { arrowLabel } from './arrow-labels.ts';
import { withDisplayNames, type Columns } from './columns.ts';
import type { NodeStep, SequenceArrow, SequenceRow, VisibleCell } from './types.ts';
import { cellChanges } from './visible-state.ts';

interface Context {
  readonly row: SequenceRow;
  readonly indexedTrace: IndexedTrace;
  readonly nameOf: Columns['nameOf'];
}

/** The standard caption of a row. It says only what the trace shows, so it's true for any run. */
export function captionOf(row: SequenceRow, indexedTrace: IndexedTrace, { nameOf }: Columns): string {
  const context = { row, indexedTrace, nameOf };
  const sentences =
    row.kind === 'cut' || row.kind === 'heal'
      ? [describeLinks(context)]
      : [describeLateness(context), ...describeSteps(context), ...describeUndelivered(context)];
  const text = withDisplayNames(sentences.filter(Boolean).join(' '), nameOf);
  return text.replace(/(?<=^|\. )the /g, 'The ');
}

const unique = <Item>(items: readonly Item[]): Item[] => [...new Set(items)];

/** One description for each set of nodes that do the same thing for the same reason. */
function describeSteps(context: Context): string[] {
  const { steps } = context.row;
  const [first, last] = [steps[0], steps.at(-1)];
  if (!first || !last) return [];
  if (steps.length > 1 && steps.every(({ node }) => node === first.node)) {
    // Equal replies are explained as one step.
    const effects = steps.flatMap((step) => step.effects);
    const notes = steps.flatMap((step) => step.notes);
    const whole = { ...last, effects, notes, stateBefore: first.stateBefore, before: first.before };
    const senders = steps.map(({ message }) => message!.from).toSorted();
    return [describeStep(context, whole, [context.nameOf(first.node)], senders)];
  }
  const describe = (step: NodeStep, names: readonly string[]) =>
    describeStep(context, step, names, step.message ? [step.message.from] : []);
  const groups = new Map<string, NodeStep[]>();
  for (const step of steps) {
    const key = describe(step, ['*']);
    groups.set(key, [...(groups.get(key) ?? []), step]);
  }
  return [...groups.values()].map((group) =>
    describe(group[0]!, unique(group.map(({ node }) => context.nameOf(node))).toSorted()),
  );
}

function describeStep(
  context: Context,
  step: NodeStep,
  names: readonly string[],
  senders: readonly NodeId[],
): string {
  const who = subjectOf(names);
  const fault = describeFault(context, step, who);
  if (fault) return fault;
  const { message, effects } = step;
  const raftStep = raftStepOf(context, step, senders);
  const reason = raftStep && explainRaftStep(raftStep, names);
  const request = message?.role === 'request' && describeRequest(context, message);
  const input = describeInput(context, step, who, senders);
  const sync = effects.find((effect) => effect.kind === 'syncing');
  const cause = request || ((!reason || step.event.kind === 'synced') && input) || '';
  const changes = reason ? '' : describeChanges(step, who, context.row.label);
  const isReceiver = !reason && message?.role === 'message';
  const [opening, link] =
    request || isReceiver
      ? [cause.slice(0, -1), request ? ', which' : ', and']
      : [cause, ` ${capitalize(who.it)}`];
  return [
    changes ? `${opening}${link} ${changes}.`.trim() : cause,
    reason,
    ...describeNotes(step, who, isReceiver),
    sync && `${capitalize(who.it)} ${who.verb('waits')} ${sync.until - sync.at} ms for ${who.its} disk.`,
  ]
    .filter(Boolean)
    .join(' ');
}

function raftStepOf(
  { indexedTrace }: Context,
  step: NodeStep,
  from: readonly NodeId[],
): RaftStep | undefined {
  const { node, event, message, effects, lastHeardFromLeaderAt } = step;
  const [before, after] = [readRaftState(step.stateBefore), readRaftState(step.stateAfter)];
  if (!before || !after) return undefined;
  let input: RaftStep['input'] = { kind: 'other' };
  if (event.kind === 'timer') input = { kind: 'timer', timer: event.timer, lastHeardFromLeaderAt };
  else if (message?.role === 'request') input = { kind: 'request', from: message.from };
  else if (message) input = { kind: 'message', from, message: message.message };
  return {
    ...{ node, before, after, input },
    sent: effects.flatMap((effect) => (effect.kind === 'send' ? [effect.message] : [])),
    nodes: indexedTrace.trace.nodes,
    stateOf: (other) => clusterStateAfterEvents(indexedTrace, step.index + 1).nodes.get(other)?.state,
  };
}

function describeFault(context: Context, step: NodeStep, who: Subject): string | undefined {
  const { event, before } = step;
  const { name, it, its, verb } = who;
  const leader = before.role === 'leader' && !before.roleName ? `${name}, the leader,` : name;
  switch (event.kind) {
    case 'crash': {
      const { effects, lost } = event;
      const isInterrupted = effects !== null && effects.done < effects.of;
      const executed = context.indexedTrace.trace.events.slice(step.index - (effects?.done ?? 0), step.index);
      const hasSent = executed.some(({ kind }) => kind === 'send' || kind === 'lose');
      const when = isInterrupted
        ? ` in the middle of a step${hasSent ? '' : `, before ${it} ${verb('sends')} that step’s messages`}`
        : '';
      const loss = lost.length > 0 ? `, and ${verb('loses')} the writes that ${it} hadn’t synced` : '';
      return `${leader} ${verb('crashes', 'crash')}${when}${loss}.`;
    }
    case 'stop':
      return `${leader} ${verb('is', 'are')} shut down.`;
    case 'pause':
      return `${leader} ${verb('is', 'are')} paused. ${capitalize(its)} messages and timers wait.`;
    case 'resume':
      return before.role === 'leader'
        ? `${name} ${verb('resumes')}, and still ${verb('acts')} as the leader.`
        : `${name} ${verb('resumes')}.`;
    case 'start':
      return describeStart(step, who, Object.keys(event.disk).length > 0);
    case 'broke':
      return event.isUnwritten ? `${name} waits for your code.` : `The run ends: ${event.sentence}`;
    default:
      return undefined;
  }
}

function describeStart(step: NodeStep, who: Subject, hasDisk: boolean): string {
  const { name, its, verb } = who;
  if (step.stateBefore === undefined) return `${name} ${verb('starts')}.`;
  const [old, now] = [readRaftState(step.stateBefore), readRaftState(step.stateAfter)];
  const lostEntries = old && now ? lastIndex(old.log) - lastIndex(now.log) : 0;
  const losses = [
    old && now && now.currentTerm < old.currentTerm && `${its} term`,
    old?.votedFor && now && now.votedFor === null && `${its} vote`,
    lostEntries > 0 && `${lostEntries} log ${lostEntries === 1 ? 'entry' : 'entries'}`,
  ].filter((loss) => typeof loss === 'string');
  const source = hasDisk ? `from what ${its} disk holds` : 'with nothing on disk';
  const loss = losses.length > 0 ? `, and ${verb('has', 'have')} lost ${formatList(losses)}` : '';
  return [`${name} ${verb('restarts')} ${source}${loss}.`, ...describeNotes(step, who)].join(' ');
}

/** The input of the step in which a message was sent. */
const causeOf = ({ indexedTrace: { trace, steps } }: Context, { sent }: MessageFlight) =>
  trace.events[steps[stepIndexOfEvent(steps, sent)]!.start]!;

function describeRequest(context: Context, request: MessageFlight): string {
  const [client, server] = [context.nameOf(request.from), context.nameOf(request.to)];
  const command = `“${context.row.kind === 'message' ? context.row.label : arrowLabel(request)}”`;
  const [previous, cause] = [2, 1].map((back) => context.indexedTrace.trace.events[request.sent - back]);
  if (cause?.kind !== 'retry') return `${client} sends ${command} to ${server}.`;
  return previous?.kind === 'deliver' && previous.node === request.from && previous.at === cause.at
    ? `${client} follows the redirect, and sends ${command} to ${server}.`
    : `${client} has no result yet, so it retries ${command} at ${server}.`;
}

function describeInput(context: Context, step: NodeStep, who: Subject, senders: readonly NodeId[]): string {
  const { row, indexedTrace, nameOf } = context;
  const { event, message } = step;
  const { name, its, verb } = who;
  if (event.kind === 'timer') return `${name}’s ${event.timer} ${verb('timer fires', 'timers fire')}.`;
  if (event.kind === 'synced') return `${name} ${verb('has', 'have')} written to ${its} disk.`;
  if (!message) return row.label && `${name}: ${row.label}.`;
  const label = row.kind === 'message' ? row.label : arrowLabel(message);
  const sender = formatList(senders.map(nameOf));
  if (message.role === 'reply') {
    const request = indexedTrace.index.flights.find(
      (each) => each.role === 'request' && each.from === message.to && each.request === message.request,
    );
    const command = request ? `“${arrowLabel(request)}”` : 'the request';
    const { type, tone } = messageLabel(message);
    if (type === 'redirect') return `${sender} doesn’t accept ${command}: ${label}.`;
    const { says } = summarizeMessage(message.message, 'reply');
    const response = tone === 'no' || label.startsWith('result ') ? says : `“${label}”`;
    return `${sender} ${subjectOf(senders).verb('responds')} to ${name}’s ${command} with ${response}.`;
  }
  const cause = causeOf(context, message);
  const isTimed = cause.kind === 'timer' && senders.length === 1 && /retry|resend/i.test(cause.timer);
  const why = isTimed ? `, whose ${cause.timer} timer fired` : '';
  return `${name} ${verb('receives')} “${label}” from ${sender}${why}.`;
}

/** The changes in a column as a verb phrase, for a system whose rules the captions don't know. */
function describeChanges(step: NodeStep, { verb }: Subject, rowLabel: string): string {
  const { before, after, effects } = step;
  const { added, committed, deleted } = cellChanges(before, after);
  const list = (cells: readonly VisibleCell[]) =>
    cells.length > 3 ? `${cells.length} entries` : formatList(cells.map(({ label }) => `“${label}”`));
  // A note explains a change better, except in a log.
  const hasNotes = step.notes.length > 0;
  if (hasNotes && after.role === undefined) return '';
  const term =
    !hasNotes && after.term !== undefined && after.term !== before.term ? ` in term ${after.term}` : '';
  const role = !hasNotes && after.role !== before.role && after.role;
  const isRepeated =
    added.length === 1 && after.cells!.filter(({ label }) => label === added[0]!.label).length > 1;
  const isSent = added.length === 1 && !isRepeated && ` ${rowLabel}`.endsWith(` ${added[0]!.label}`);
  const addition = isSent
    ? `${verb('stores')} it`
    : `now ${verb('has', 'have')} ${isRepeated ? 'another ' : ''}${list(added)}`;
  const changes = [
    role ? `${verb('becomes')} ${verb(`${role === 'leader' ? 'the' : 'a'} ${role}`, `${role}s`)}${term}` : '',
    !role && term ? `${verb('is', 'are')} now${term}` : '',
    deleted.length > 0 ? `${verb('deletes')} ${list(deleted)}` : '',
    added.length > 0 ? addition : '',
    committed.length > 0 ? `${verb('marks')} ${list(committed)} as committed` : '',
  ].filter(Boolean);
  const applied = effects.flatMap((effect) => (effect.kind === 'apply' ? [effect.position] : []));
  if (changes.length === 0 && applied.length > 0 && after.role === undefined)
    return `${verb('applies', 'apply')} ${formatEntryRange(applied[0]!, applied.at(-1)!)}`;
  return changes.length > 0 ? formatList(changes) : '';
}

/** A note is a verb phrase (`drops the entry`), a state with a reason (`CANVASS: no leader`), or any other text. */
function describeNotes(step: NodeStep, { name, it, verb }: Subject, isNamed = false): readonly string[] {
  const notes = step.notes.map((note) => note.replace(/\.$/, ''));
  const isState = (note: string) => /^[A-Z_]{4,}(:|$)/.test(note);
  return notes.flatMap((note, at) => {
    // Of the states that one step passes through, only the last matters.
    if (isState(note))
      return notes.slice(at + 1).some(isState) ? [] : `${capitalize(it)} ${verb('enters')} ${note}.`;
    return /^(?!its )[a-z]+s\b/.test(note)
      ? `${isNamed ? verb('It', 'Each') : verb(name, `Each of ${name}`)} ${note}.`
      : `${name}: ${note}.`;
  });
}

function describeLateness({ row, indexedTrace, nameOf }: Context): string {
  const { arrows, sentAt, before } = row;
  if (sentAt === undefined) return '';
  const { message, from } = arrows[0]!;
  if (message.copy) return `A duplicate of a message sent at ${sentAt} ms.`;
  const [sent, sender] = [`Sent at ${sentAt} ms`, nameOf(message.from)];
  if (arrows.some((arrow) => arrow.from !== from)) return `${sent}.`;
  const { status, role } = before[from]!;
  if (status === 'down') return `${sent}, before ${sender} went down.`;
  const then = clusterStateAfterEvents(indexedTrace, message.sent).nodes.get(message.from)?.state;
  const isDeposed = role !== undefined && role !== 'leader' && nodeRole(then) === 'leader';
  return isDeposed ? `${sent}, while ${sender} was still the leader.` : `${sent}.`;
}

/** Says which of the row's messages are lost or delayed, and why. */
function describeUndelivered({ row, nameOf }: Context): string[] {
  function fateOf({ end, message, to }: SequenceArrow): Fate {
    if (end === 'lost') return message.end!.lost!;
    return row.before[to]!.status === 'paused' ? 'paused' : 'delayed';
  }
  const undelivered = row.arrows.filter(({ end }) => end !== 'arrived');
  return unique(undelivered.map(fateOf)).map((fate) => {
    const messages = undelivered.filter((arrow) => fateOf(arrow) === fate).map(({ message }) => message);
    const senders = formatList(unique(messages.map(({ from }) => nameOf(from))));
    const { name, verb } = subjectOf(unique(messages.map(({ to }) => nameOf(to))));
    const what = row.steps.length > 0 ? 'The message' : `“${row.label}” from ${senders}`;
    const reasons: Record<Fate, string> = {
      delayed: 'is delayed',
      paused: `has to wait: ${name} ${verb('is', 'are')} paused`,
      loss: 'is lost in the network',
      cut: `is lost: the ${messages.length > 1 ? 'links are' : 'link is'} cut`,
      down: `is lost: ${name} ${verb('is', 'are')} down`,
    };
    return `${what} to ${name} ${reasons[fate]}.`;
  });
}

type Fate = LossReason | 'delayed' | 'paused';

/** The directed links that a `cut` or `heal` row changes. */
export const linksOf = ({ steps, kind }: SequenceRow): readonly (readonly [NodeId, NodeId])[] =>
  steps
    .flatMap(({ event, effects }) => [event, ...effects])
    .flatMap((event) => (event.kind === kind && 'to' in event ? [[event.node, event.to] as const] : []));

function describeLinks({ row, nameOf }: Context): string {
  const receiversOf = new Map<NodeId, NodeId[]>();
  for (const [from, to] of linksOf(row)) receiversOf.set(from, [...(receiversOf.get(from) ?? []), to]);
  // Senders that lose or regain the same receivers form one side of a partition.
  const sides = new Map<string, string[]>();
  for (const [from, receivers] of receiversOf) {
    const key = formatList(unique(receivers.map(nameOf)).toSorted());
    sides.set(key, [...(sides.get(key) ?? []), nameOf(from)]);
  }
  const pairs = [...sides].map(([to, senders]) => [formatList(senders.toSorted()), to] as const);
  const isCut = row.kind === 'cut';
  const sentences = pairs.flatMap(([from, to], at) => {
    const opposite = pairs.findIndex((pair) => pair[0] === to && pair[1] === from);
    if (opposite >= 0 && opposite < at) return [];
    const sentence = isCut ? `${from} can no longer reach ${to}` : `${from} can reach ${to} again`;
    return [`${sentence}${opposite >= 0 ? ', and vice versa' : ''}.`];
  });
  return sentences.join(' ');
}
