import { capitalize } from '../../lib/text/capitalize.ts';
import { formatList } from '../../lib/text/format-list.ts';
import { subjectOf, type Subject } from '../../lib/text/subject.ts';
import type { LossReason, NodeId } from '../../sim/index.ts';
import { captionText, type SystemDescription } from '../../sim/trace/description.ts';
import type { MessageFlight } from '../cluster-state.ts';
import { hasThrown, labelOf, tryDescribing } from '../describe-run.ts';
import { clusterStateAfterEvents, stepIndexOfEvent, type IndexedTrace } from '../trace-index.ts';
import type { Columns } from './columns.ts';
import type { NodeStep, SequenceArrow, SequenceRow } from './types.ts';

interface Context {
  readonly row: SequenceRow;
  readonly indexedTrace: IndexedTrace;
  readonly description: SystemDescription;
  readonly nameOf: Columns['nameOf'];
}

/** A row's caption: its faults and client requests, and what the system's description says about its steps. */
export function captionOf(context: Context): string {
  const { row } = context;
  const sentences =
    row.kind === 'cut' || row.kind === 'heal'
      ? [describeLinks(context)]
      : [describeLateness(context), ...describeSteps(context), ...describeUndelivered(context)];
  const text = captionText(sentences);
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
    const senders = steps.map(({ message }) => message!.from).toSorted();
    const observed = first.observed &&
      last.observed && {
        ...last.observed,
        input: { ...last.observed.input, from: senders } as typeof last.observed.input,
        before: first.observed.before,
        previous: first.observed.previous,
        effects,
        sent: steps.flatMap((step) => step.observed?.sent ?? []),
      };
    const merged = { ...last, effects, observed };
    return [describeStep(context, merged, [context.nameOf(first.node)], senders)];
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
  const subject = subjectOf(names);
  const { description, nameOf } = context;
  const { event, message, effects, observed } = step;
  const declared = captionText(
    observed &&
      !hasThrown(context.indexedTrace, step.index) &&
      tryDescribing(() => description.caption?.(observed, subject, nameOf)),
  );
  const sync = effects.find((effect) => effect.kind === 'syncing');
  const cause =
    message?.role === 'request' ? describeRequest(context, message) : describeFault(context, step, subject);
  return captionText([
    cause ?? ((!declared || event.kind === 'synced') && describeInput(context, step, subject, senders)),
    declared,
    step.repeats.length > 1 && `This happens ${step.repeats.length} more times, which aren’t marked.`,
    sync &&
      `${capitalize(subject.it)} ${subject.verb('waits')} ${sync.until - sync.at} ms for ${subject.its} disk.`,
  ]);
}

function describeFault(context: Context, step: NodeStep, subject: Subject): string | undefined {
  const { event, before } = step;
  const { name, it, its, verb } = subject;
  const leader = before.role === 'leader' && !before.roleName ? `${name}, the leader,` : name;
  switch (event.kind) {
    case 'crash': {
      const { effects, lost } = event;
      const { trace, steps } = context.indexedTrace;
      const isInterrupted = effects !== null && effects.done < effects.total;
      const executed = trace.events.slice(steps[stepIndexOfEvent(steps, step.index - 1)]?.start, step.index);
      const has = (kind: string) => executed.some((effect) => effect.kind === kind);
      const progress = has('write')
        ? 'after a write to disk'
        : has('send')
          ? 'after sending but before writing to disk'
          : 'before sending or writing anything';
      const when = isInterrupted
        ? ` in the middle of a step, ${progress}${before.role && has('write') && !has('send') ? ' but before sending anything' : ''}`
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
      return `${name} ${verb(step.observed?.previous ? 'restarts' : 'starts')}.`;
    case 'error':
      return event.isUnfinished ? `${name} waits for your code.` : `The run ends: ${event.message}`;
    default:
      return undefined;
  }
}

function describeRequest(context: Context, request: MessageFlight): string {
  const [client, server] = [context.nameOf(request.from), context.nameOf(request.to)];
  const command = `“${context.row.kind === 'message' ? context.row.label : labelOf(context.description, request).text}”`;
  return context.indexedTrace.trace.events[request.sent - 1]?.kind === 'retry'
    ? `${client} has no result yet, and retries ${command} at ${server}.`
    : `${client} sends ${command} to ${server}.`;
}

function describeInput(
  context: Context,
  step: NodeStep,
  subject: Subject,
  senders: readonly NodeId[],
): string {
  const { row, indexedTrace, description, nameOf } = context;
  const { event, message } = step;
  const { name, its, verb } = subject;
  if (event.kind === 'timer') return `${name}’s ${event.timer} ${verb('timer fires', 'timers fire')}.`;
  if (event.kind === 'synced') return `${name} ${verb('has', 'have')} written to ${its} disk.`;
  if (!message) return row.label && `${name}: ${row.label}.`;
  const label = row.kind === 'message' ? row.label : labelOf(description, message).text;
  const sender = formatList(senders.map(nameOf));
  if (message.role !== 'reply') return `${name} ${verb('receives')} “${label}” from ${sender}.`;
  const request = indexedTrace.index.flights.find(
    (each) => each.role === 'request' && each.from === message.to && each.request === message.request,
  );
  const command = request ? `“${labelOf(description, request).text}”` : 'request';
  const result = indexedTrace.trace.events.find(
    (each, at) =>
      at < row.id && each.kind === 'return' && each.node === message.to && each.request === message.request,
  );
  if (result)
    return `${name} has had a response to ${command} since ${result.at} ms, and ignores this one from ${sender}.`;
  return `${sender} ${subjectOf(senders).verb('responds')} to ${name.includes('’') ? command : `${name}’s ${command}`} with “${label}”.`;
}

function describeLateness({ row, indexedTrace, description, nameOf }: Context): string {
  const { arrows, sentAt, before } = row;
  if (sentAt === undefined) return '';
  const { message, from } = arrows[0]!;
  if (message.copy) return `A duplicate of a message sent at ${sentAt} ms.`;
  const [sent, sender] = [`Sent at ${sentAt} ms`, nameOf(message.from)];
  if (arrows.some((arrow) => arrow.from !== from)) return `${sent}.`;
  const { status, role } = before[from]!;
  if (status === 'down') return `${sent}, before ${sender} went down.`;
  const then = clusterStateAfterEvents(indexedTrace, message.sent).nodes.get(message.from)?.state;
  const wasLeader = tryDescribing(() => description.state?.(then, message.from, {}))?.role === 'leader';
  return wasLeader && role !== 'leader' ? `${sent}, while ${sender} was still the leader.` : `${sent}.`;
}

/** Says which of the row's messages are lost or delayed, and why. */
function describeUndelivered({ row, nameOf }: Context): string[] {
  function reasonOf({ end, message, to }: SequenceArrow): UndeliveredReason {
    if (end === 'lost') return message.end!.lost!;
    return row.before[to]!.status === 'paused' ? 'paused' : 'delayed';
  }
  const undelivered = row.arrows.filter(({ end }) => end !== 'arrived');
  return unique(undelivered.map(reasonOf)).map((reason) => {
    const messages = undelivered.filter((arrow) => reasonOf(arrow) === reason).map(({ message }) => message);
    const senders = formatList(unique(messages.map(({ from }) => nameOf(from))));
    const { name, verb } = subjectOf(unique(messages.map(({ to }) => nameOf(to))));
    const what = row.steps.length > 0 ? 'The message' : `“${row.label}” from ${senders}`;
    const reasons: Record<UndeliveredReason, string> = {
      delayed: 'is delayed',
      paused: `has to wait: ${name} ${verb('is', 'are')} paused`,
      loss: 'is lost in the network',
      cut: `is lost: the ${messages.length > 1 ? 'links are' : 'link is'} cut`,
      down: `is lost: ${name} ${verb('is', 'are')} down`,
    };
    return `${what} to ${name} ${reasons[reason]}.`;
  });
}

type UndeliveredReason = LossReason | 'delayed' | 'paused';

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
