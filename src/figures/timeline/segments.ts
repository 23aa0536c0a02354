import type { Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { formatList } from '../../lib/text/format-list.ts';
import { timePointIndex, type TimePoint, type SegmentCaption } from './time-points.ts';
import type { NodeId } from '../../sim/index.ts';
import type { MessageFlight } from '../cluster-state.ts';
import type { IndexedTrace } from '../trace-index.ts';
import type { NodeActivity } from './node-activity.ts';
import type { MessageLabel } from '../message-labels.ts';

/**
 * The view model of a timeline: the participants of a run, its relevant messages, and the segments that they
 * form. It has no pixel coordinates.
 */
export interface TimelineModel extends NodeActivity {
  readonly indexedTrace: IndexedTrace;
  readonly lanes: readonly TimelineLane[];
  readonly messages: readonly TimelineMessage[];
  /** The indexes of the relevant steps. */
  readonly steps: readonly number[];
  readonly timePoints: readonly TimePoint[];
  readonly segments: readonly TimelineSegment[];
  /** The distinct commands, in the order that determines their colors (see colors.ts). */
  readonly commands: readonly string[];
  /** Whether it includes every step and message, rather than only the relevant ones. */
  readonly showsAll: boolean;
}

export interface TimelineLane {
  readonly name: NodeId;
  readonly kind: 'client' | 'node';
  /** The maximum number of logs or tables in its header. */
  readonly rows: number;
  /** The maximum number of cells in its header, over all rows. */
  readonly cells: number;
  /** Whether it's involved in a relevant message or a fault. */
  readonly isActive: boolean;
}

export interface TimelineMessage extends MessageLabel {
  readonly flight: MessageFlight;
  /** The indexes of the time points at which it's sent and at which it arrives or is lost. */
  readonly from: number;
  readonly to: number;
  readonly isLost: boolean;
  /** Equal for the messages of one broadcast, which share a label. */
  readonly labelGroup: string;
}

/** A period in which relevant messages are in flight. The gaps between segments are collapsed. */
export interface TimelineSegment {
  /** The indexes of its first and last time points. */
  readonly from: number;
  readonly to: number;
  readonly title: string;
  /** A title of a few short lines, for when the segment is collapsed: `n1 ✗`, `x=1 ✓`. */
  readonly short: readonly string[];
}

/**
 * Time points at most this many milliseconds apart are in the same segment, even if no message is in flight
 * between them.
 */
const mergeWithinMs: Time = 6;

/**
 * Segments longer than the first limit are split into parts longer than the second. In the units of
 * `axisSpacingBetweenTimes`.
 */
const splitAboveLength = 13;
const minPartLength = 5.5;

/**
 * Divides a run into titled segments. If the scenario has captions, they supply the split points and titles.
 */
export function splitIntoSegments(
  model: Omit<TimelineModel, 'segments'>,
  captions: readonly SegmentCaption[],
): readonly TimelineSegment[] {
  const faults = captions.length > 0 ? captionSplitPoints(model, captions) : splitPoints(model);
  const isSplitPoint = (from: number, pointIndex: number) =>
    faults.has(pointIndex) &&
    (captions.length > 0 || axisLengthBetweenPoints(model, from, pointIndex - 1) > minPartLength);
  const spans = busyRanges(model).flatMap(([from, to]) => {
    const starts = [from];
    if (captions.length > 0 || axisLengthBetweenPoints(model, from, to) > splitAboveLength)
      for (let pointIndex = from + 1; pointIndex <= to; pointIndex++)
        if (isSplitPoint(starts.at(-1)!, pointIndex)) starts.push(pointIndex);
    return starts.map((start, index) => [start, (starts[index + 1] ?? to + 1) - 1] as const);
  });
  const parts = splitModel(model, spans);
  return spans.map(([from, to], index): TimelineSegment => ({
    from,
    to,
    ...titlesOf(parts[index]!, from, to, captions),
  }));
}

/**
 * Splits the model by segment. A run can have thousands of segments, so scanning the whole model for each
 * would be too slow.
 */
function splitModel(
  model: Omit<TimelineModel, 'segments'>,
  spans: readonly (readonly [number, number])[],
): readonly Omit<TimelineModel, 'segments'>[] {
  const { timePoints, indexedTrace } = model;
  const segmentOfStep = (step: number) =>
    partitionPoint(
      spans,
      ([from]) => timePoints[from]!.start <= (indexedTrace.steps[step]?.start ?? Infinity),
    ) - 1;
  const divide = <Item>(
    items: readonly Item[],
    ...splitIntoSegments: readonly ((item: Item) => number)[]
  ) => {
    const parts = spans.map((): Item[] => []);
    for (const item of items)
      for (const segment of new Set(splitIntoSegments.map((segmentOf) => segmentOf(item))))
        parts[segment]?.push(item);
    return parts;
  };
  const faults = divide(model.faults, ({ step }) => segmentOfStep(step));
  const statusIntervals = divide(model.statusIntervals, ({ from }) => segmentOfStep(from));
  const requests = divide(
    model.requests,
    ({ step }) => segmentOfStep(step),
    ({ responseStep }) => segmentOfStep(responseStep),
  );
  const messages = divide(
    model.messages,
    ({ from }) => partitionPoint(spans, ([first]) => first <= from) - 1,
  );
  return spans.map((_, index) => ({
    ...model,
    faults: faults[index]!,
    statusIntervals: statusIntervals[index]!,
    requests: requests[index]!,
    messages: messages[index]!,
  }));
}

/** The ranges of time points during which a relevant message is in flight. */
function busyRanges({
  timePoints,
  messages,
}: Omit<TimelineModel, 'segments'>): readonly (readonly [number, number])[] {
  const times: (readonly [number, number])[] = [];
  const reach = timePoints.map((_, pointIndex) => pointIndex);
  for (const { from, to } of messages) reach[from] = Math.max(reach[from]!, to);
  let [first, until] = [0, 0];
  timePoints.forEach(({ at }, pointIndex) => {
    until = Math.max(until, reach[pointIndex]!);
    const next = timePoints[pointIndex + 1];
    if (next !== undefined && (until > pointIndex || next.at - at <= mergeWithinMs)) return;
    times.push([first, pointIndex]);
    first = pointIndex + 1;
  });
  return times;
}

/** The time points at which a long segment may be split: faults, recoveries, new candidates and requests. */
function splitPoints({
  timePoints,
  indexedTrace,
  faults,
  requests,
  statusIntervals,
}: Omit<TimelineModel, 'segments'>): ReadonlySet<number> {
  const steps = [
    ...[...faults, ...requests].map(({ step }) => step),
    ...statusIntervals.flatMap(({ head, from }) => (head.votes === 1 ? [from] : [])),
  ];
  return new Set(
    steps.flatMap((step) => (step < 0 ? [] : [timePointIndex(timePoints, indexedTrace.steps[step]!)])),
  );
}

const captionSplitPoints = (
  { timePoints }: Omit<TimelineModel, 'segments'>,
  captions: readonly SegmentCaption[],
): ReadonlySet<number> =>
  new Set(captions.map(({ at }) => timePoints.findIndex((pointIndex) => pointIndex.at >= at)));

/**
 * The distance between two time points on the axis, in units of 10 ms. Long waits are capped, and
 * simultaneous events are spread out.
 */
export const axisSpacingBetweenTimes = (one: Time, next: Time): number =>
  next === one ? 0.9 : Math.min(14, Math.max(3, next - one)) / 10;

/** The distance between the time points at two indexes, in the units of `axisSpacingBetweenTimes`. */
export function axisLengthBetweenPoints(
  { timePoints }: Pick<TimelineModel, 'timePoints'>,
  from: number,
  to: number,
): number {
  let length = 0;
  for (let pointIndex = from + 1; pointIndex <= to; pointIndex++)
    length += axisSpacingBetweenTimes(timePoints[pointIndex - 1]!.at, timePoints[pointIndex]!.at);
  return length;
}

const maxTitleEvents = 3;

interface NotableEvent {
  readonly step: number;
  /** A title mentions only the events with the highest weights. */
  readonly weight: number;
  /** The subject and predicate of a phrase: `x=1` and `is done`. */
  readonly subject: string;
  readonly predicate: string;
  readonly short: string;
}

function titlesOf(
  model: Omit<TimelineModel, 'segments'>,
  from: number,
  to: number,
  captions: readonly SegmentCaption[],
): Pick<TimelineSegment, 'title' | 'short'> {
  const { timePoints, indexedTrace, statusIntervals } = model;
  const caption = captions.findLast(({ at }) => at <= timePoints[to]!.at);
  if (caption && (from === 0 || caption.at > timePoints[from - 1]!.at))
    return { title: caption.words, short: [/^\(\w\)/.exec(caption.words)?.[0] ?? caption.words] };
  const [first, end] = [timePoints[from]!.start, timePoints[to + 1]?.start ?? Infinity];
  const isIn = (step: number) => {
    const start = indexedTrace.steps[step]?.start ?? Infinity;
    return start >= first && start < end;
  };
  const notable = notableEventsOf(model, isIn)
    .toSorted((one, other) => other.weight - one.weight)
    .slice(0, maxTitleEvents)
    .toSorted((one, other) => one.step - other.step);
  const candidates = [
    ...new Set(statusIntervals.flatMap(({ node, head, from }) => (isIn(from) && head.votes ? [node] : []))),
  ];
  if (notable.length === 0 && candidates.length > 0)
    return {
      title: `${candidates.join(' and ')} ${candidates.length > 1 ? 'request' : 'requests'} votes, but there is no winner`,
      short: ['no', 'winner'],
    };
  // When all messages are shown, most segments are just a heartbeat, which the arrows' labels already say.
  if (notable.length === 0)
    return { title: model.showsAll ? '' : titleFromMessages(model, from, to), short: [] };
  return {
    title: formatTitle(notable),
    short: [...new Set(notable.map(({ short }) => short))],
  };
}

/** `x=1 and x=2 are done, n1 crashes` */
function formatTitle(notable: readonly NotableEvent[]): string {
  const subjectsByPredicate = new Map<string, Set<string>>();
  for (const { subject, predicate } of notable)
    subjectsByPredicate.set(predicate, (subjectsByPredicate.get(predicate) ?? new Set()).add(subject));
  return [...subjectsByPredicate]
    .map(([predicate, all]) =>
      `${formatList([...all])} ${all.size > 1 ? plural(predicate) : predicate}`.trim(),
    )
    .join(', ');
}

/** `is done` → `are done`, `crashes` → `crash` */
const plural = (predicate: string): string =>
  predicate
    .replace(/^is\b/, 'are')
    .replace(/^crashes\b/, 'crash')
    .replace(/^(\w+)s\b/, '$1');

/** The title of a segment without notable events: its first lost message, or else its first message. */
function titleFromMessages({ messages }: Omit<TimelineModel, 'segments'>, from: number, to: number): string {
  const sent = messages.filter((message) => message.from >= from && message.from <= to);
  const featured = sent.find(({ isLost }) => isLost) ?? sent[0];
  if (!featured) return '';
  return featured.isLost ? `“${featured.words}” is lost` : `${featured.flight.from}: “${featured.words}”`;
}

function notableEventsOf(
  { faults, statusIntervals, requests }: Omit<TimelineModel, 'segments'>,
  isIn: (step: number) => boolean,
): NotableEvent[] {
  const found: NotableEvent[] = [];
  for (const { node, step, words, isFailure } of faults)
    if (isIn(step))
      found.push(
        node === null
          ? {
              step,
              weight: 0,
              subject: isFailure ? 'links are cut' : words,
              predicate: '',
              short: isFailure ? 'cut' : 'healed',
            }
          : {
              step,
              weight: isFailure ? 3 : 2,
              subject: node,
              predicate: words,
              short: `${node} ${isFailure ? '✗' : 'back'}`,
            },
      );
  for (const { node, from: step, head, status } of statusIntervals)
    if (isIn(step) && step > 0 && status === 'up' && head.role === 'leads' && head.says)
      found.push({
        step,
        weight: 4,
        subject: node,
        predicate: `becomes leader${head.term === undefined ? '' : ` of term ${head.term}`}`,
        short: `${node} is leader`,
      });
  for (const { step, responseStep, words, end } of requests)
    if (isIn(responseStep))
      found.push({
        step: responseStep,
        weight: 2,
        subject: words,
        predicate: end === 'done' ? 'is done' : 'is rejected',
        short: `${words} ${end === 'done' ? '✓' : '✗'}`,
      });
    else if (isIn(step))
      found.push({ step, weight: 1, subject: words, predicate: 'is requested', short: words });
  return found;
}
