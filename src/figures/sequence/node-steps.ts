import type { NodeId, Time, TraceEvent } from '../../sim/index.ts';
import { summarizeMessage } from '../message-summary.ts';
import { readRaftState } from '../raft-state.ts';
import { messageFlightOfEvent, type IndexedTrace } from '../trace-index.ts';
import type { Columns } from './columns.ts';
import type { ColumnState, NodeStep, SequenceOptions } from './types.ts';
import { looksSame, visibleStateOf } from './visible-state.ts';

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
  { columnOf }: Columns,
  { until = Infinity, showsNotes = true, state: show = (standard) => standard }: SequenceOptions,
): readonly NodeStep[] {
  const { events } = indexedTrace.trace;
  const states = new Map<NodeId, unknown>();
  const columns = new Map<number, ColumnState>();
  const heardAt = new Map<NodeId, Time>();
  const steps: NodeStep[] = [];
  for (const { at, start: index, end } of indexedTrace.steps) {
    const event = events[index]!;
    if (at > until) break;
    if (!('node' in event)) continue;
    const { node, kind } = event;
    const stateBefore = states.get(node);
    const stateAfter = 'state' in event && event.state !== undefined ? event.state : stateBefore;
    states.set(node, stateAfter);

    const column = columnOf.get(node);
    const before = columns.get(column ?? -1) ?? emptyColumn;
    let after = before;
    if (column !== undefined && (stateAfter !== stateBefore || kind in statusAfter)) {
      const visible = show(visibleStateOf(stateAfter), stateAfter, node) ?? before;
      const next = { ...visible, status: kind in statusAfter ? statusAfter[kind] : before.status };
      if (!looksSame(before, next)) columns.set(column, (after = next));
    }

    const message = kind === 'deliver' ? messageFlightOfEvent(indexedTrace, index) : undefined;
    if (message?.role === 'message' && isFromLeader(message.message, stateBefore)) heardAt.set(node, at);
    if (readRaftState(stateAfter)?.role === 'leader') heardAt.delete(node);
    const effects = events.slice(index + 1, end);
    const notes = effects.flatMap((effect) => (showsNotes && effect.kind === 'note' ? [effect.text] : []));
    const lastHeardFromLeaderAt = heardAt.get(node);
    steps.push({
      ...{ node, event, index, effects, notes, message },
      ...{ stateBefore, stateAfter, before, after, lastHeardFromLeaderAt },
    });
  }
  return steps;
}

function isFromLeader(message: unknown, receiverState: unknown): boolean {
  const { kind, term } = summarizeMessage(message, 'message');
  const isReplication = kind === 'append' || kind === 'heartbeat' || kind === 'snapshot';
  return isReplication && (term ?? 0) >= (readRaftState(receiverState)?.currentTerm ?? Infinity);
}
