import type { NodeId } from '../../sim/index.ts';
import type { Playhead } from '../playhead.ts';
import { readRaftState } from '../raft-state.ts';
import type { IndexedTrace } from '../trace-index.ts';
import {
  layoutWidths,
  type DiagramArchitecture,
  type BoxContent,
  type DiagramLayout,
  type DiagramPoint,
  type Rect,
} from './diagram.ts';
import { buildDiagramFrame, type DiagramFrame } from './frame.ts';
import { clamp } from './geometry.ts';
import { snapshotAt } from './system-snapshot.ts';

// The cluster lab's diagram. The servers face each other across a gap that all links run through, so no link crosses a
// box. Hundreds of messages can be in flight, so they are markers without labels, and aren't part of the frame.

const boxHeight = 118;
const spacing = 10;
const gaps: Readonly<Record<DiagramLayout, number>> = { wide: 90, narrow: 56 };

export interface ClusterLayout {
  readonly height: number;
  /** In the order of the nodes. */
  readonly rects: readonly Rect[];
  /** Where the links of each node begin. */
  readonly ports: readonly DiagramPoint[];
  /** The point at a fraction of the way along the link between two nodes, which are given by their indexes. */
  pointOn(from: number, to: number, fraction: number): DiagramPoint;
}

/** Two rows in the wide layout and two columns in the narrow one. Consecutive servers alternate between them. */
export function clusterLayout(count: number, layout: DiagramLayout): ClusterLayout {
  const isWide = layout === 'wide';
  const [gap, room, perSide] = [gaps[layout], layoutWidths[layout] - 4, Math.ceil(count / 2)];
  const width = isWide ? Math.min(210, (room + spacing) / perSide - spacing) : (room - gap) / 2;
  const pitch = isWide ? Math.min(300, (room - width) / Math.max(1, perSide - 1)) : boxHeight + spacing;
  const margin = isWide ? (room - width - pitch * (perSide - 1)) / 2 : 0;
  const rects = Array.from({ length: count }, (_, index): Rect => {
    const side = index % 2;
    const offset = 2 + margin + pitch * (Math.floor(index / 2) + (side * (count % 2)) / 2);
    return isWide
      ? [offset, 2 + side * (boxHeight + gap), width, boxHeight]
      : [2 + side * (width + gap), offset, width, boxHeight];
  });
  const ports = rects.map(([x, y], index): DiagramPoint => {
    const isFirstSide = index % 2 === 0;
    return isWide
      ? [x + width / 2, y + (isFirstSide ? boxHeight : 0)]
      : [x + (isFirstSide ? width : 0), y + boxHeight / 2];
  });
  return {
    height: 4 + (isWide ? 2 * boxHeight + gap : perSide * pitch - spacing),
    rects,
    ports,
    pointOn(from, to, fraction) {
      const [[x1, y1], [x2, y2]] = [ports[from]!, ports[to]!];
      // A link between servers on the same side bends into the gap, further if it passes other servers.
      const depth = (from - to) % 2 === 0 ? gap * Math.min(0.8, 0.1 + 0.1 * Math.abs(from - to)) : 0;
      const bend = (from % 2 === 0 ? depth : -depth) * 4 * fraction * (1 - fraction);
      return [
        x1 + (x2 - x1) * fraction + (isWide ? 0 : bend),
        y1 + (y2 - y1) * fraction + (isWide ? bend : 0),
      ];
    },
  };
}

const roleNames = {
  leader: 'Leader',
  follower: 'Follower',
  candidate: 'Candidate',
  'pre-candidate': 'Pre-vote',
} as const;

function showServer(id: NodeId, state: unknown, timer: string): BoxContent {
  const server = readRaftState(state);
  if (!server) return {};
  const { role, currentTerm, log, commitIndex, members } = server;
  const isOutside = role === 'follower' && members?.includes(id) === false;
  return {
    role: role === 'pre-candidate' ? 'candidate' : role,
    status: isOutside ? 'Not a member' : `${roleNames[role]}, term ${currentTerm}`,
    ...(role !== 'leader' && { timer }),
    sections: [
      {
        storage: 'disk',
        label: log.after.index > 0 ? `Log after ${log.after.index}` : 'Log',
        cellWidth: 21,
        cells: log.entries.map(({ term }, offset) => {
          const index = log.after.index + offset + 1;
          return { index, text: String(term), isPending: index > commitIndex };
        }),
      },
    ],
  };
}

/**
 * The servers of a Raft cluster at a moment. Each log cell shows the term of its entry.
 *
 * @param electionTimer picks the election timer from the names of a server's timers
 */
export function clusterDiagramFrame(
  frames: IndexedTrace,
  { time, event }: Playhead,
  electionTimer: (timers: readonly string[]) => string,
): DiagramFrame {
  const { nodes } = frames.trace;
  const [wide, narrow] = [clusterLayout(nodes.length, 'wide'), clusterLayout(nodes.length, 'narrow')];
  // No box reads the disk, and replaying every write would slow the playhead down.
  const now = { ...snapshotAt(frames, time, event), disk: () => ({}) };
  const timersOf = (id: NodeId) => now.cluster.nodes.get(id)?.timers.map(({ name }) => name) ?? [];
  const architecture: DiagramArchitecture = {
    height: { wide: wide.height, narrow: narrow.height },
    boxes: nodes.map((id, index) => ({
      id,
      name: id,
      kind: 'service',
      wide: wide.rects[index]!,
      narrow: narrow.rects[index]!,
      show: (state: unknown) => showServer(id, state, electionTimer(timersOf(id))),
    })),
    arrows: [],
    label: () => null,
  };
  return { ...buildDiagramFrame(architecture, now), cuts: [] };
}

export type TrafficKind = 'vote' | 'entries' | 'heartbeat' | 'reply';

/** A message between two servers, which are given by their indexes. */
export interface InFlightMessage {
  readonly kind: TrafficKind;
  readonly from: number;
  readonly to: number;
  /** From 0 to 1. */
  readonly progress: number;
}

/** The messages that are in flight between servers at a moment. */
export function messagesInFlightAt(
  { trace: { nodes }, index }: IndexedTrace,
  { time, event }: Playhead,
): readonly InFlightMessage[] {
  const traffic: InFlightMessage[] = [];
  for (const flight of index.flights) {
    const { sent, sentAt, end } = flight;
    if (sent >= event || (end !== null && end.event < event)) continue;
    const [from, to] = [nodes.indexOf(flight.from), nodes.indexOf(flight.to)];
    if (from < 0 || to < 0 || from === to) continue;
    const progress = end === null ? 0.5 : clamp((time - sentAt) / Math.max(1, end.at - sentAt), 0, 1);
    traffic.push({ kind: kindOf(flight.message), from, to, progress });
  }
  return traffic;
}

/** A learner's server can send anything. */
function kindOf(message: unknown): TrafficKind {
  const { kind, entries } = (message ?? {}) as { readonly kind?: unknown; readonly entries?: unknown };
  if (typeof kind === 'string' && kind.endsWith('Reply')) return 'reply';
  if (kind === 'RequestVote' || kind === 'PreVote' || kind === 'TimeoutNow') return 'vote';
  return Array.isArray(entries) && entries.length === 0 ? 'heartbeat' : 'entries';
}
