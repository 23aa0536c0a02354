import { truncateWithEllipsis } from '../../lib/text/truncate.ts';
import type { NodeId } from '../../sim/index.ts';
import type { CutLink, MessageFlight } from '../cluster-state.ts';
import type { FlightFrame } from '../cluster/message-positions.ts';
import type { Playhead } from '../playhead.ts';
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
import { distance, rectAround, rectsOverlap } from './geometry.ts';
import { snapshotAt } from './system-snapshot.ts';
import { entryLabel, readRaftState } from '../../systems/raft/description/server-state.ts';
import { raftDescription } from '../../systems/raft/description/index.ts';
import { labelOf } from '../describe-run.ts';

// The live diagram of any run of a Raft cluster. The servers face each other across a gap that all links run through, so
// no link crosses a box. Hundreds of messages can be in flight, so they aren't part of the frame, but a few SVG paths.

const boxHeight = 118;
const spacing = 8;
const gaps: Readonly<Record<DiagramLayout, number>> = { wide: 110, narrow: 52 };

export interface ClusterLayout {
  readonly nodes: readonly NodeId[];
  readonly width: number;
  readonly height: number;
  /** In the order of the nodes. */
  readonly rects: readonly Rect[];
  /** The point at a fraction of the way along the link between two servers. */
  pointOn(link: Link, fraction: number): DiagramPoint;
}

type Link = Pick<CutLink, 'from' | 'to'>;

/** Two rows in the wide layout and two columns in the narrow one. Consecutive servers alternate between them. */
export function clusterLayout(nodes: readonly NodeId[], layout: DiagramLayout): ClusterLayout {
  const isWide = layout === 'wide';
  const [gap, room, perSide] = [gaps[layout], layoutWidths[layout] - 8, Math.ceil(nodes.length / 2)];
  const width = isWide ? Math.min(340, (room + spacing) / perSide - spacing) : (room - gap) / 2;
  const pitch = isWide ? (room - width) / Math.max(1, perSide - 1) : boxHeight + spacing;
  const rects = nodes.map((_, index): Rect => {
    const side = index % 2;
    const offset = 4 + pitch * (Math.floor(index / 2) + (side * (nodes.length % 2)) / 2);
    return isWide
      ? [offset, 4 + side * (boxHeight + gap), width, boxHeight]
      : [4 + side * (width + gap), offset, width, boxHeight];
  });
  /** Each link has its own place on the side of a box that faces the gap, so that their arrows don't overlap. */
  function port(index: number, other: number): DiagramPoint {
    const [x, y] = rects[index]!;
    const isSameSide = (index - other) % 2 === 0;
    const share = 0.5 + (isSameSide ? Math.sign(other - index) * 0.32 : (other - index) * 0.05);
    const isFirstSide = index % 2 === 0;
    return isWide
      ? [x + width * share, y + (isFirstSide ? boxHeight : 0)]
      : [x + (isFirstSide ? width : 0), y + boxHeight * share];
  }
  return {
    nodes,
    width: layoutWidths[layout],
    height: 8 + (isWide ? 2 * boxHeight + gap : perSide * pitch - spacing),
    rects,
    pointOn(link, fraction) {
      const [from, to] = [nodes.indexOf(link.from), nodes.indexOf(link.to)];
      const [[x1, y1], [x2, y2]] = [port(from, to), port(to, from)];
      // A link between servers on the same side bends into the gap, further if it passes other servers.
      const depth = (from - to) % 2 === 0 ? gap * 0.12 * Math.abs(from - to) : 0;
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

function showServer(state: unknown, timerName: string, layout: DiagramLayout): BoxContent {
  const server = readRaftState(state);
  if (!server) return {};
  const { role, currentTerm, log, commitIndex, isNonMember } = server;
  // A narrow box would have room for only two commands.
  const showsCommands = layout === 'wide';
  const name = showsCommands ? 'Log' : 'Log terms';
  return {
    ...(!isNonMember && { role: role === 'pre-candidate' ? 'candidate' : role }),
    status: isNonMember ? 'Not a member' : `${roleNames[role]}, term ${currentTerm}`,
    ...(role !== 'leader' && { timer: timerName }),
    sections: [
      {
        storage: 'disk',
        label: log.base.index > 0 ? `Log after ${log.base.index}` : name,
        ...(!showsCommands && { cellWidth: 20 }),
        cells: log.entries.map((entry, offset) => {
          const index = log.base.index + offset + 1;
          const { term } = entry;
          const content = showsCommands
            ? { term, text: truncateWithEllipsis(entryLabel(entry), 5) }
            : { text: String(term) };
          return { index, ...content, isPending: index > commitIndex };
        }),
      },
    ],
  };
}

/**
 * The servers of a Raft cluster at a moment, for one layout.
 *
 * @param electionTimer picks the election timer from the names of a server's timers
 */
export function clusterDiagramFrame(
  run: IndexedTrace,
  { time, event }: Playhead,
  layout: DiagramLayout,
  electionTimer: (timers: readonly string[]) => string,
): DiagramFrame {
  const { nodes, rects, height } = clusterLayout(run.trace.nodes, layout);
  // No box reads the disk, and replaying every write would slow the playhead down.
  const now = { ...snapshotAt(run, time, event), disk: () => ({}) };
  const timersOf = (id: NodeId) => now.cluster.nodes.get(id)?.timers.map(({ name }) => name) ?? [];
  const architecture: DiagramArchitecture = {
    height: { wide: height, narrow: height },
    boxes: nodes.map((id, index) => ({
      id,
      name: id,
      kind: 'service',
      wide: rects[index]!,
      narrow: rects[index]!,
      show: (state: unknown) => showServer(state, electionTimer(timersOf(id)), layout),
    })),
    arrows: [],
    label: () => null,
  };
  const frame = buildDiagramFrame(architecture, now);
  const boxes = frame.boxes.map((box) =>
    now.state(box.id) === null ? { ...box, status: 'Not started' } : box,
  );
  return { ...frame, boxes, cuts: [] };
}

const formatPoint = ([x, y]: DiagramPoint) => `${Math.round(x * 4) / 4},${Math.round(y * 4) / 4}`;

const linePath = ({ pointOn }: ClusterLayout, link: Link, until: number): string =>
  `M${[0, 1, 2, 3, 4, 5, 6].map((part) => formatPoint(pointOn(link, (until * part) / 6))).join(' ')}`;

const crossPath = (at: DiagramPoint): string => `M${formatPoint(at)}m-4-4l8 8m0-8l-8 8`;

function arrowheadPath({ pointOn }: ClusterLayout, link: Link, fraction: number): string {
  const [behind, tip] = [pointOn(link, fraction - 0.01), pointOn(link, fraction)];
  const length = distance(behind, tip);
  const [dx, dy] = [(tip[0] - behind[0]) / length, (tip[1] - behind[1]) / length];
  const corner = (aside: number) => formatPoint([tip[0] - 9 * dx - aside * dy, tip[1] - 9 * dy + aside * dx]);
  return `M${formatPoint(tip)} ${corner(4)} ${corner(-4)}Z`;
}

const isDrawn = ({ nodes }: ClusterLayout, { from, to }: Link): boolean =>
  from !== to && nodes.includes(from) && nodes.includes(to);

/** The SVG paths of the links. A link that is cut in only one direction has its ✕ near the receiver. */
export function drawLinks(
  geometry: ClusterLayout,
  cuts: readonly CutLink[],
): Record<'links' | 'cut' | 'crosses', string> {
  const paths = { links: '', cut: '', crosses: '' };
  const isCut = (from: NodeId, to: NodeId) => cuts.some((cut) => cut.from === from && cut.to === to);
  for (const [index, from] of geometry.nodes.entries())
    for (const to of geometry.nodes.slice(0, index)) {
      const [there, back] = [isCut(from, to), isCut(to, from)];
      paths[there || back ? 'cut' : 'links'] += linePath(geometry, { from, to }, 1);
      if (there || back)
        paths.crosses += crossPath(geometry.pointOn({ from, to }, there && back ? 0.5 : there ? 0.8 : 0.2));
    }
  return paths;
}

/** Even a message that has only just been sent has an arrow. */
const tipFraction = ({ progress, status }: FlightFrame): number =>
  status === 'lost' ? Math.max(0.25, Math.min(progress, 0.9)) : 0.25 + 0.73 * progress;

export const trafficParts = ['requests', 'replies', 'arrowheads', 'crosses'] as const;
export type TrafficPaths = Record<(typeof trafficParts)[number], string>;

/** The SVG paths of the messages between servers. Each is an arrow from its sender to its current position. */
export function drawTraffic(geometry: ClusterLayout, flights: readonly FlightFrame[]): TrafficPaths {
  const paths = { requests: '', replies: '', arrowheads: '', crosses: '' };
  // The oldest message on a link comes first, and its line covers those of the others.
  const lines = new Set<string>();
  for (const each of flights) {
    const { flight, status } = each;
    if (!isDrawn(geometry, flight)) continue;
    const [tip, part] = [
      tipFraction(each),
      labelOf(raftDescription, flight).isReply ? 'replies' : 'requests',
    ] as const;
    if (status === 'lost') paths.crosses += crossPath(geometry.pointOn(flight, tip));
    else paths.arrowheads += arrowheadPath(geometry, flight, tip);
    const line = `${flight.from} ${flight.to} ${part}`;
    if (!lines.has(line)) paths[part] += linePath(geometry, flight, tip);
    lines.add(line);
  }
  return paths;
}

export interface MessageTarget {
  readonly flight: MessageFlight;
  readonly tip: DiagramPoint;
  /** Absent if there is no room for it. */
  readonly label?: { readonly text: string; readonly rect: Rect };
}

/** More messages than this are too close together to be read or clicked. */
const maxLabeledMessages = 24;

/** Where the reader can click each message between servers, with a label that covers no box, arrowhead or label. */
export function placeMessageLabels(
  geometry: ClusterLayout,
  flights: readonly FlightFrame[],
): MessageTarget[] {
  const drawn = flights.filter(({ flight, status }) => status !== 'lost' && isDrawn(geometry, flight));
  if (drawn.length > maxLabeledMessages) return [];
  const tips = drawn.map((each) => geometry.pointOn(each.flight, tipFraction(each)));
  const occupied = [...geometry.rects, ...tips.map((tip) => rectAround(tip, 12, 12))];
  return drawn.map(({ flight }, index) => {
    const [text, tip] = [labelOf(raftDescription, flight).text.replace(/, term \d+$/, ''), tips[index]!];
    const [width, height] = [6 * text.length + 4, 14];
    const aside = width / 2 + 8;
    const rect = [0, -15, 15]
      .flatMap((dy) =>
        [aside, -aside, 0, 12, -12].map((dx) => rectAround([tip[0] + dx, tip[1] + dy], width, height)),
      )
      .find((each) => !occupied.some((other) => rectsOverlap(each, other)));
    if (rect) occupied.push(rect);
    return { flight, tip, ...(rect && { label: { text, rect } }) };
  });
}
