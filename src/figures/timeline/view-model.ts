import type { NodeId } from '../../sim/index.ts';
import type { MessageFlight } from '../cluster-state.ts';
import { messageFlightOfEvent, stepIndexOfEvent, type IndexedTrace } from '../trace-index.ts';
import { timePointIndex, timePointsOf, mergeTimePoints } from './time-points.ts';
import { summarizeNode } from '../node-summaries.ts';
import { distinctCommands } from './colors.ts';
import { nodeActivityOf } from './node-activity.ts';
import { relevantMessages } from './relevant-messages.ts';
import { isStaleTermRejection, messageLabel, type MessageLabel } from '../message-labels.ts';
import {
  splitIntoSegments,
  type TimelineMessage,
  type TimelineLane,
  type TimelineModel,
} from './segments.ts';

/** In an exercise's scenario, these comments mark where the learner writes. They aren't captions. */
const exerciseMarker = /^(?:To do|BEGIN SOLUTION)\b/;

interface TimelineOptions {
  /** A run that is overlaid for comparison. Its time points need space on the axis, too. */
  readonly behind?: TimelineModel | undefined;
  /** Nodes and clients that get no row. */
  readonly hidden?: readonly NodeId[];
  /** Whether to include every step and message, even those that change nothing. */
  readonly showsAll?: boolean;
}

/** Selects the relevant steps and messages of a trace, and groups them into lanes and segments. */
export function buildTimelineModel(
  indexedTrace: IndexedTrace,
  { behind, hidden = [], showsAll = false }: TimelineOptions = {},
): TimelineModel {
  const { steps, index, trace } = indexedTrace;
  const captions = trace.script.flatMap(({ at, says }) =>
    says === undefined || exerciseMarker.test(says) ? [] : [{ at, words: says }],
  );
  const activity = nodeActivityOf(indexedTrace);
  const relevant = showsAll ? new Set(index.flights) : relevantMessages(indexedTrace, activity.changes);
  const flights = index.flights.filter((flight) => relevant.has(flight));
  const endStepOf = ({ end }: MessageFlight) => (end ? stepIndexOfEvent(steps, end.event) : steps.length - 1);
  const all = [
    ...flights.flatMap((flight) => [stepIndexOfEvent(steps, flight.sent), endStepOf(flight)]),
    ...[...activity.faults, ...activity.requests].map(({ step }) => step),
    ...activity.syncs.flatMap(({ from, until }) => [from, ...(until === Infinity ? [] : [until])]),
  ];
  const shownSteps = showsAll
    ? steps.map((_, step) => step)
    : [...new Set(all)].filter((step) => step >= 0).toSorted((one, other) => one - other);
  const timePoints = mergeTimePoints(
    timePointsOf(indexedTrace, shownSteps),
    behind?.timePoints ?? [],
    indexedTrace,
  );
  const messages = flights.map((flight): TimelineMessage => {
    const label = labelInContext(indexedTrace, flight);
    return {
      ...label,
      flight,
      from: timePointIndex(timePoints, steps[stepIndexOfEvent(steps, flight.sent)]!),
      to: timePointIndex(timePoints, steps[endStepOf(flight)]!),
      isLost: flight.end !== null && flight.end.lost !== null,
      labelGroup: `${flight.from} ${stepIndexOfEvent(steps, flight.sent)} ${label.words}`,
    };
  });
  const busy = new Set([
    ...flights.flatMap(({ from, to }) => [from, to]),
    ...activity.faults.map(({ node }) => node),
  ]);
  const lanes = [
    ...trace.clients.map((name): TimelineLane => ({
      name,
      kind: 'client',
      rows: 0,
      cells: 0,
      isActive: true,
    })),
    ...trace.nodes.map((name): TimelineLane => ({
      name,
      kind: 'node',
      ...maxHeaderSize(indexedTrace, name),
      isActive: busy.has(name),
    })),
  ].filter(({ name }) => !hidden.includes(name));
  const commands = distinctCommands(activity);
  const model = {
    ...activity,
    indexedTrace,
    lanes,
    messages,
    steps: shownSteps,
    timePoints,
    commands,
    showsAll,
  };
  return { ...model, segments: splitIntoSegments(model, captions) };
}

/**
 * The label of a message. A stale-term rejection also shows the newer term, because that's what makes the old
 * leader step down.
 */
function labelInContext(indexedTrace: IndexedTrace, flight: MessageFlight): MessageLabel {
  const label = messageLabel(flight);
  if (label.tone !== 'no') return label;
  const original = messageFlightOfEvent(
    indexedTrace,
    indexedTrace.steps[stepIndexOfEvent(indexedTrace.steps, flight.sent)]!.start,
  );
  if (!original || !isStaleTermRejection(original, flight)) return label;
  return {
    ...label,
    type: 'staleTerm',
    words: `rejected: term ${(flight.message as { readonly term: number }).term}`,
  };
}

function maxHeaderSize({ trace }: IndexedTrace, node: NodeId): Pick<TimelineLane, 'rows' | 'cells'> {
  let [rows, cells] = [0, 0];
  for (const event of trace.events) {
    if (!('state' in event) || event.node !== node || event.state === undefined) continue;
    const head = summarizeNode(event.state);
    rows = Math.max(rows, head.rows.length);
    cells = Math.max(
      cells,
      head.rows.reduce((sum, row) => sum + row.cells.length, 0),
    );
  }
  return { rows, cells };
}
