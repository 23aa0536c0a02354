import type { NodeId, Trace, TraceEvent } from '../../sim/index.ts';
import type { MessageFlight } from '../cluster-state.ts';
import { indexTrace, type IndexedTrace } from '../trace-index.ts';
import { captionOf } from './captions.ts';
import { columnsOf, type Columns } from './columns.ts';
import { groupIntoRows, type Occurrence } from './group.ts';
import { emptyColumn, nodeStepsOf } from './node-steps.ts';
import { delayedMessages, selectMessages } from './select.ts';
import type {
  ColumnStates,
  NodeStep,
  RowKind,
  Sequence,
  SequenceArrow,
  SequenceOptions,
  SequenceRow,
} from './types.ts';
import type { SystemDescription } from '../../sim/trace/description.ts';
import { labelOf } from '../describe-run.ts';

/**
 * Turns a run into the rows of a sequence diagram, each with a caption. Its time is linear in the length
 * of the trace, so memoize it, and don't call it for each frame of an animation.
 *
 * Faults, client requests and changes of visible state always get a row. Other messages get one if they have an effect.
 */
export function buildSequence(
  run: Trace | IndexedTrace,
  description: SystemDescription,
  options: SequenceOptions = {},
): Sequence {
  const indexedTrace = 'trace' in run ? run : indexTrace(run);
  const columns = columnsOf(indexedTrace.trace, description, options);
  const steps = nodeStepsOf(indexedTrace, description, columns, options);
  const { from = 0, until = Infinity } = options;
  const isInitial = ({ event, observed }: NodeStep) =>
    event.at < from || (event.kind === 'start' && event.at === 0 && !observed?.previous);

  const initial = statesAfter(
    columns.names.map(() => emptyColumn),
    steps.filter(isInitial),
    columns,
  );
  const occurrences = occurrencesOf(indexedTrace, description, steps, columns, options).filter(
    ({ step, at }) => (step ? !isInitial(step) : at >= from && at <= until),
  );

  function finalCaptionOf(row: SequenceRow): string {
    const caption = captionOf({ row, indexedTrace, description, nameOf: columns.nameOf });
    return options.caption?.({ ...row, caption }) ?? caption;
  }

  const rows: SequenceRow[] = [];
  for (const group of groupIntoRows(occurrences)) {
    const [{ index: id, kind, at, label, sentAt }] = group;
    const previous = rows.at(-1);
    const rowSteps = group.flatMap(({ step }) => step ?? []);
    const before = previous?.after ?? initial;
    const ends = group.map(({ index, step }) => index + 1 + (step?.effects.length ?? 0));
    const row = {
      ...{ id, kind, at, label, sentAt, before },
      endsAt: Math.max(...group.map((each) => each.at)),
      eventCount: Math.max(previous?.eventCount ?? 0, ...ends),
      arrows: group.flatMap(({ arrow }) => arrow ?? []).toSorted((one, other) => one.to - other.to),
      steps: rowSteps,
      after: statesAfter(before, rowSteps, columns),
      caption: '',
    };
    // A long run has thousands of rows, and only a few are ever shown.
    let caption: string | undefined;
    rows.push({
      ...row,
      get caption() {
        return (caption ??= finalCaptionOf(row));
      },
    });
  }
  return { columns: columns.names, columnOf: columns.columnOf, legend: description.legend, initial, rows };
}

function statesAfter(before: ColumnStates, steps: readonly NodeStep[], { columnOf }: Columns): ColumnStates {
  const states = [...before];
  for (const step of steps) if (step.after !== step.before) states[columnOf.get(step.node)!] = step.after;
  return states;
}

const faultLabels: Partial<Record<TraceEvent['kind'], string>> = {
  crash: 'crashes',
  stop: 'stops',
  start: 'restarts',
  pause: 'pauses',
  resume: 'resumes',
  cut: 'link cut',
  heal: 'link healed',
  error: 'error',
};

/** Everything that gets a row or a part of one, in the order of the trace. */
function occurrencesOf(
  indexedTrace: IndexedTrace,
  description: SystemDescription,
  steps: readonly NodeStep[],
  { columnOf }: Columns,
  options: SequenceOptions,
): readonly Occurrence[] {
  const labels = indexedTrace.index.flights.map((flight) => labelOf(description, flight));
  const declaredLabel = ({ number }: MessageFlight) => labels[number]!;
  const showsMessage = (flight: MessageFlight) =>
    options.showsMessage?.(flight) ?? (declaredLabel(flight).visibility === 'never' ? false : undefined);
  const selected = selectMessages(indexedTrace, steps, declaredLabel, { showsMessage });
  const isDelayed = delayedMessages(indexedTrace);
  const occurrences: Occurrence[] = [];
  /** The index of the event at which each node last went down, was paused, or changed its role. */
  const lastStatusChange = new Map<NodeId, number>();

  const arrowOf = (message: MessageFlight, end: SequenceArrow['end']) => {
    const [from, to] = [columnOf.get(message.from), columnOf.get(message.to)];
    if (from === undefined || to === undefined || from === to) return undefined;
    const { text, isReply = false } = declaredLabel(message);
    const label = options.label?.(message) ?? text;
    return { kind: 'message', label, arrow: { message, from, to, end, isReply } } as const;
  };

  for (const step of steps) {
    const { node, event, index, message, before, after } = step;
    const { at, kind } = event;
    const isLink = kind === 'cut' || kind === 'heal';
    const links = isLink ? [event, ...step.effects] : [];
    const isDrawn = links.some((each) => 'to' in each && columnOf.has(each.node) && columnOf.has(each.to));
    if (isLink ? !isDrawn : !columnOf.has(node)) continue;
    if (before.status !== after.status || before.role !== after.role) lastStatusChange.set(node, index);

    const arrow = message && showsMessage(message) !== false && arrowOf(message, 'arrived');
    const note = options.note?.(event);
    if (arrow) {
      const isOutdated = (lastStatusChange.get(message.from) ?? -1) > message.sent;
      const isLate = isDelayed(message) || message.copy;
      const sentAt = isOutdated || isLate ? message.sentAt : undefined;
      occurrences.push({ ...arrow, index, at, step, sentAt, isLate, isOptional: !selected.has(message) });
    } else if (kind in faultLabels) {
      const label = kind === 'start' && !step.observed?.previous ? 'starts' : faultLabels[kind]!;
      occurrences.push({ kind: kind as RowKind, index, at, label, step });
    } else if (note || step.isRelevant) {
      occurrences.push({
        kind: 'local',
        index,
        at,
        label: note ?? (kind === 'timer' ? 'timeout' : ''),
        step,
      });
    }
  }

  for (const message of selected) {
    const { end, sent, sentAt } = message;
    const isLate = isDelayed(message);
    const [delayed, lost] = [isLate && arrowOf(message, 'delayed'), end?.lost && arrowOf(message, 'lost')];
    if (delayed) occurrences.push({ ...delayed, index: sent, at: sentAt });
    if (end && lost) occurrences.push({ ...lost, index: end.event, at: end.at, ...(isLate && { sentAt }) });
  }
  return occurrences.toSorted((one, other) => one.index - other.index);
}
