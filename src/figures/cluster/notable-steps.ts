import type { NodeId, TraceEvent } from '../../sim/index.ts';
import { clamp } from '../diagram/geometry.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { playheadAfterEvents, playheadAt, type Playhead } from '../playhead.ts';
import { readRaftState } from '../raft-state.ts';
import type { IndexedTrace, TraceStep } from '../trace-index.ts';

/** A step that is worth stopping at: a fault, a client's request or response, or a visible change of a server. */
export interface NotableStep extends TraceStep {
  readonly isFault: boolean;
}

const faultKinds: readonly TraceEvent['kind'][] = [
  'crash',
  'stop',
  'pause',
  'cut',
  'delay',
  'duplicate',
  'broke',
];
const otherKinds: readonly TraceEvent['kind'][] = ['resume', 'heal', 'settings', 'invoke', 'retry', 'return'];

/** A message that is lost because of an earlier crash or cut isn't a fault of its own. */
const isFaultEvent = (event: TraceEvent): boolean =>
  faultKinds.includes(event.kind) || (event.kind === 'lose' && event.why === 'loss');

function visibleStateOf(state: unknown): string {
  const server = readRaftState(state);
  if (!server) return '';
  const { role, currentTerm, votedFor, votes, commitIndex, log } = server;
  const lastTerm = log.entries.at(-1)?.term;
  return [
    role,
    currentTerm,
    votedFor,
    votes.length,
    commitIndex,
    log.after.index,
    log.entries.length,
    lastTerm,
  ].join();
}

/** The notable steps of a Raft cluster's run, in order. Most of the other steps are heartbeats. */
export function notableStepsOf({ trace: { events }, steps }: IndexedTrace): readonly NotableStep[] {
  const visible = new Map<NodeId, string>();
  function changesServer(event: TraceEvent): boolean {
    if (!('state' in event) || event.state === undefined) return false;
    const [before, after] = [visible.get(event.node), visibleStateOf(event.state)];
    visible.set(event.node, after);
    return before !== undefined && (before !== after || event.kind === 'start');
  }
  return steps.flatMap((step) => {
    const own = events.slice(step.start, step.end);
    const isFault = own.some(isFaultEvent);
    const changes = own.filter(changesServer);
    const isNotable = isFault || changes.length > 0 || own.some(({ kind }) => otherKinds.includes(kind));
    return isNotable ? [{ ...step, isFault }] : [];
  });
}

/** How many of the steps have ended after this many events. */
const countEnded = (steps: readonly NotableStep[], event: number): number =>
  partitionPoint(steps, ({ end }) => end <= event);

export const latestNotableStep = (
  steps: readonly NotableStep[],
  { event }: Playhead,
): NotableStep | undefined => steps[countEnded(steps, event) - 1];

export type PlayheadMove = 'next' | 'back' | 'start' | 'end' | 'next-fault';

/** Where a move leads. After the last fault, the next one is the first. */
export function playheadAfterMove(
  run: IndexedTrace,
  steps: readonly NotableStep[],
  now: Playhead,
  move: PlayheadMove,
): Playhead {
  const after = (step: NotableStep | undefined) => step && playheadAfterEvents(run, step.end);
  const [start, end] = [playheadAfterEvents(run, 0), playheadAt(run, run.until)];
  switch (move) {
    case 'start':
      return start;
    case 'end':
      return end;
    case 'next':
      return after(steps[countEnded(steps, now.event)]) ?? end;
    case 'back':
      return after(steps[countEnded(steps, now.event - 1) - 1]) ?? start;
    case 'next-fault': {
      const faults = steps.filter(({ isFault }) => isFault);
      return after(faults[countEnded(faults, now.event)] ?? faults[0]) ?? now;
    }
  }
}

/**
 * The playhead after playing for `elapsedMs` of real time. A simulated second takes about half a minute just before
 * notable steps, so that the reader can follow the messages, and a few seconds in between.
 */
export function playheadAfterPlaying(
  run: IndexedTrace,
  steps: readonly NotableStep[],
  now: Playhead,
  elapsedMs: number,
): Playhead {
  const untilNext = (steps[countEnded(steps, now.event)]?.at ?? Infinity) - now.time;
  const simulatedMsPerSecond = clamp(3 * untilNext, 30, 200);
  return playheadAt(run, now.time + (simulatedMsPerSecond * elapsedMs) / 1_000);
}
