import type { MessageRef, Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { MessageFlight } from '../cluster-state.ts';
import type {
  DiagramArchitecture,
  DiagramArrow,
  DiagramBox,
  BoxContent,
  BoxGroup,
  DiagramLabel,
  DiagramLayout,
  ArrowRoute,
  BoxSection,
} from './diagram.ts';
import type { SystemSnapshot } from './system-snapshot.ts';

/** What a diagram shows at one moment, as plain data. */
export interface DiagramFrame {
  readonly height: Readonly<Record<DiagramLayout, number>>;
  readonly boxes: readonly BoxFrame[];
  readonly groups: readonly BoxGroup[];
  readonly arrows: readonly DiagramArrow[];
  readonly routes: readonly ArrowRoute[];
  /** Pairs of boxes whose link is cut. */
  readonly cuts: readonly (readonly [string, string])[];
  readonly messages: readonly MessageFrame[];
}

export interface BoxFrame
  extends
    Pick<DiagramBox, 'id' | 'name' | 'heading' | 'kind' | 'of' | DiagramLayout>,
    Omit<BoxContent, 'timer'> {
  readonly isDown: boolean;
  readonly runsSolution?: boolean;
  /** The part of its timer that is left, from 0 to 1. */
  readonly timeLeft?: number;
  readonly sections: readonly BoxSection[];
}

export interface MessageFrame extends DiagramLabel {
  /** The same in every frame of a run. */
  readonly id: string;
  readonly from: string;
  readonly to: string;
  readonly sentAt: Time;
  /** It was dropped, or its receiver is down. */
  readonly isLost: boolean;
  /** Identifies it on the network. Absent for what travels within a node. */
  readonly packet?: MessageRef;
}

/**
 * The latency of a diagram's network in milliseconds. Operations that are instantaneous in the simulator stay
 * visible this long.
 */
export const hopLatencyMs = 10;

export function buildDiagramFrame(architecture: DiagramArchitecture, now: SystemSnapshot): DiagramFrame {
  const { height, boxes, arrows, routes = [], groups = [] } = architecture;
  const transfers = boxes.flatMap((box) => transfersOf(box, now));
  const has = (id: string) => boxes.some((box) => box.id === id);
  // A service has nothing in memory until the data from its store has arrived.
  const isLoading = (id: string) => transfers.some(({ to }) => to === id);
  return {
    height,
    routes,
    groups,
    boxes: boxes.map((box) => boxFrameOf(box, now, box.kind !== 'store' && isLoading(box.of ?? box.id))),
    arrows: typeof arrows === 'function' ? arrows(now) : arrows,
    cuts: [...now.cluster.cuts.values()].flatMap(({ from, to }) =>
      has(from) && has(to) ? [[from, to] as const] : [],
    ),
    messages: [
      ...transfers,
      ...now.frames.index.flights
        .filter((flight) => isVisible(flight, now))
        .flatMap((flight) => {
          if (!has(flight.from) || !has(flight.to)) return [];
          const { number, from, to, nth, sentAt, end } = flight;
          const label = architecture.label(flight.message as never, flight);
          const isLost = end?.lost != null && (end.event < now.count || !now.isUp(to));
          return label
            ? [{ ...label, id: `m${number}`, from, to, sentAt, isLost, packet: { from, to, nth } }]
            : [];
        }),
    ],
  };
}

function isVisible({ sent, sentAt, end }: MessageFlight, { count, time }: SystemSnapshot): boolean {
  if (sent >= count) return false;
  if (end === null || end.event >= count) return true;
  return end.lost !== null && end.lost !== 'down' && (time === end.at || time < sentAt + hopLatencyMs);
}

function boxFrameOf(box: DiagramBox, now: SystemSnapshot, isLoading: boolean): BoxFrame {
  const { id, name, heading, kind, wide, narrow, of = id } = box;
  const node = now.cluster.nodes.get(of);
  const state = kind === 'client' ? now.client(id) : node?.state;
  const content = state == null ? {} : (box.show?.(state as never, now.disk(of), now) ?? {});
  const { timer: timerName, role, sections = [], ...rest } = content;
  const runs = kind === 'service' || kind === 'part';
  const isDown = runs && node?.status === 'down';
  const isPaused = runs && node?.status === 'paused';
  const timer = node?.timers.find((each) => each.name === timerName);
  const emptied = (section: BoxSection): BoxSection => ({
    ...section,
    // Empty lists keep the section's height.
    ...(section.rows && { rows: [] }),
    ...(section.cells && { cells: [] }),
    value: isDown ? 'erased' : 'empty',
  });
  return {
    id,
    name,
    ...(heading && { heading }),
    kind,
    ...(box.of !== undefined && { of }),
    wide,
    narrow,
    isDown,
    ...rest,
    ...(isDown ? { status: 'Crashed' } : role && { role }),
    ...(isPaused && { status: 'Paused' }),
    ...(isLoading && { status: 'Recovering' }),
    ...(timer && { timeLeft: Math.max(0, (timer.due - now.time) / Math.max(1, timer.due - timer.setAt)) }),
    sections: sections.map((each) =>
      (isDown || isLoading) && each.storage === 'memory' ? emptied(each) : each,
    ),
  };
}

/**
 * The transfers in progress within a node: a store's reads and writes, and log entries on their way to a
 * part.
 */
function transfersOf(box: DiagramBox, { frames, count, time, cluster }: SystemSnapshot): MessageFrame[] {
  const { id, of: node } = box;
  if (node === undefined) return [];
  let transfers: MessageFrame[] = [];
  const add = (
    index: number,
    label: string | DiagramLabel | null | undefined,
    from: string,
    to: string,
    sentAt: Time,
  ) => {
    if (!label) return;
    const shown: DiagramLabel = {
      ...(typeof label === 'string' ? { text: label } : label),
      ...(box.kind === 'store' && { kind: 'disk' }),
    };
    transfers.push({ ...shown, id: `${id}${index}`, from, to, sentAt, isLost: false });
  };
  const { events } = frames.trace;
  const isSyncing = box.kind === 'store' && cluster.nodes.get(node)?.isSyncing;
  for (
    let index = isSyncing ? 0 : partitionPoint(events, ({ at }) => at < time - hopLatencyMs);
    index < count;
    index++
  ) {
    const event = events[index]!;
    if (!('node' in event) || event.node !== node) continue;
    if (event.kind === 'write') add(index, box.write?.(event.value as never, event.key), node, id, event.at);
    if (event.kind === 'apply')
      add(index, box.apply?.(event.command as never, event.position), box.source ?? node, id, event.at);
    if (event.kind === 'synced') transfers = [];
    // The service has already acted on what it read.
    if (event.kind === 'deliver') transfers = transfers.filter(({ to }) => to === id);
    if (event.kind === 'crash')
      transfers = transfers
        .filter(({ to }) => to === id && event.lost.length > 0)
        .map((write) => ({ ...write, isLost: true }));
    if (event.kind === 'start') {
      transfers = [];
      if (event.at > 0) add(index, box.read?.(event.disk), id, node, event.at);
    }
  }
  return transfers.filter(
    ({ sentAt, isLost }) => isSyncing || time < sentAt + hopLatencyMs + (isLost ? 1 : 0),
  );
}
