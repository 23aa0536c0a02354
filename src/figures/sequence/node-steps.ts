import { subjectOf } from '../../lib/text/subject.ts';
import type { Disk, NodeId, Time, TraceEvent } from '../../sim/index.ts';
import { effectsOf, sentencesOf, type SystemDescription } from '../../sim/trace/description.ts';
import { hasThrown, observedSteps, tryDescribing } from '../describe-run.ts';
import { messageFlightOfEvent, type IndexedTrace } from '../trace-index.ts';
import type { Columns } from './columns.ts';
import type { ColumnState, NodeStep, SequenceOptions } from './types.ts';
import { isDrawable, looksSame } from './visible-state.ts';

const statusAfter: Partial<Record<TraceEvent['kind'], ColumnState['status']>> = {
  crash: 'down',
  stop: 'down',
  pause: 'paused',
  start: undefined,
  resume: undefined,
};

export const emptyColumn: ColumnState = {};

/** Every step of every node and client up to `options.until`, with what it changes in its column. */
export function nodeStepsOf(
  indexedTrace: IndexedTrace,
  description: SystemDescription,
  { columnOf, nameOf }: Columns,
  { until = Infinity, marksWrongValues, state: visibleState = (standard) => standard }: SequenceOptions,
): readonly NodeStep[] {
  const { events } = indexedTrace.trace;
  const columns = new Map<number, ColumnState>();
  const disks = new Map<NodeId, Disk>();
  const marked = new Map<string, Time[]>();
  const steps: NodeStep[] = [];
  for (const { at, start: index, end } of indexedTrace.steps) {
    const event = events[index]!;
    if (at > until) break;
    if (!('node' in event)) continue;
    const { node, kind } = event;
    const observed = observedSteps(indexedTrace).get(index);
    const effects = observed?.effects ?? events.slice(index + 1, end);
    if (kind === 'start') disks.set(node, event.disk);
    for (const { key, value } of effectsOf({ effects }, 'write'))
      disks.set(node, { ...disks.get(node), [key]: value });

    const column = columnOf.get(node);
    const before = columns.get(column ?? -1) ?? emptyColumn;
    let after = before;
    if (column !== undefined) {
      const declared =
        observed && tryDescribing(() => description.state?.(observed.after, node, disks.get(node)!));
      const visible =
        observed && visibleState(declared && isDrawable(declared) ? declared : {}, observed.after, node);
      const next = {
        ...(visible ?? before),
        status: kind in statusAfter ? statusAfter[kind] : before.status,
      };
      if (!looksSame(before, next)) columns.set(column, (after = next));
    }

    const isLast = hasThrown(indexedTrace, index);
    const needsCaption = observed && !isLast && (marksWrongValues || !description.isRelevant);
    // A node can repeat its mistake with every heartbeat, and once is enough to show it.
    const sentences = sentencesOf(
      needsCaption && tryDescribing(() => description.caption?.(observed, subjectOf([nameOf(node)]), nameOf)),
    ).filter((each) => {
      const times = typeof each === 'string' ? undefined : marked.get(node + each.explanation);
      times?.push(at);
      return !times;
    });
    const mistakes = marksWrongValues ? sentences.filter((each) => typeof each !== 'string') : [];
    const repeats: Time[] = [];
    mistakes.forEach(({ explanation }, nth) => marked.set(node + explanation, nth === 0 ? repeats : []));
    const wrongValue = tryDescribing(() => mistakes.map(({ value }) => value).join(', ')) || undefined;
    const isDeclaredRelevant =
      (observed && tryDescribing(() => description.isRelevant?.(observed))) ?? sentences.length > 0;
    const isRelevant = before !== after || isLast || mistakes.length > 0 || isDeclaredRelevant;
    const message = kind === 'deliver' ? messageFlightOfEvent(indexedTrace, index) : undefined;
    steps.push({
      node,
      event,
      index,
      effects,
      message,
      observed,
      before,
      after,
      isRelevant,
      wrongValue,
      repeats,
    });
  }
  return steps;
}
