import type { Disk, NodeId, Time, TraceEvent } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { TracedClusterState } from '../cluster-state.ts';
import { clusterStateAfterEvents, type IndexedTrace } from '../trace-index.ts';

/** A run at one moment. */
export interface SystemSnapshot {
  readonly frames: IndexedTrace;
  readonly time: Time;
  /** How many events of the trace have happened. */
  readonly count: number;
  readonly cluster: TracedClusterState;
  /** The node's state, or its last state while it's down. The caller knows the type. */
  state<State>(node: NodeId): State;
  isUp(node: NodeId): boolean;
  /** What would survive a crash of the node. */
  disk(node: NodeId): Disk;
  client<Command, Reply>(name: NodeId): ClientSnapshot<Command, Reply>;
}

export interface ClientSnapshot<Command = unknown, Reply = unknown> {
  /** The requests that have no reply yet. */
  readonly waiting: readonly Command[];
  /** The completed requests, in the order of their replies. */
  readonly done: readonly { readonly command: Command; readonly reply: Reply }[];
}

/** @param count by default, all events up to and including `time` */
export function snapshotAt(
  frames: IndexedTrace,
  time: Time,
  count = partitionPoint(frames.trace.events, ({ at }) => at <= time),
): SystemSnapshot {
  const cluster = clusterStateAfterEvents(frames, count);
  const eventsOf = (node: NodeId) =>
    historyOf(frames, node)
      .filter((index) => index < count)
      .map((index) => frames.trace.events[index]!);
  return {
    frames,
    time,
    count,
    cluster,
    state: <State>(node: NodeId) => cluster.nodes.get(node)?.state as State,
    isUp: (node) => cluster.nodes.get(node)?.status !== 'down',
    disk: (node) => diskAfter(eventsOf(node)),
    client: <Command, Reply>(name: NodeId) => clientAfter(eventsOf(name)) as ClientSnapshot<Command, Reply>,
  };
}

const histories = new WeakMap<IndexedTrace, Map<NodeId, number[]>>();
const traffic: readonly TraceEvent['kind'][] = [
  'send',
  'deliver',
  'lose',
  'timer',
  'set-timer',
  'cancel-timer',
];

/** The indexes of a node's events without its traffic, which is most of a trace. A run has hundreds of snapshots. */
function historyOf(frames: IndexedTrace, node: NodeId): readonly number[] {
  if (!histories.has(frames)) histories.set(frames, new Map());
  let history = histories.get(frames)!.get(node);
  if (!history) {
    history = frames.trace.events.flatMap((event, index) =>
      'node' in event && event.node === node && !traffic.includes(event.kind) ? [index] : [],
    );
    histories.get(frames)!.set(node, history);
  }
  return history;
}

function diskAfter(events: readonly TraceEvent[]): Disk {
  let synced: Disk = {};
  let written: Disk = {};
  for (const event of events) {
    if (event.kind === 'start') synced = written = event.disk;
    if (event.kind === 'write') {
      const { key, value, append } = event;
      written = { ...written, [key]: append ? [...((written[key] ?? []) as unknown[]), value] : value };
      if (event.synced) synced = written;
    }
    if (event.kind === 'sync' || event.kind === 'synced' || event.kind === 'stop') synced = written;
  }
  return synced;
}

function clientAfter(events: readonly TraceEvent[]): ClientSnapshot {
  const open = new Map<number, unknown>();
  const done = [];
  for (const event of events) {
    if (event.kind === 'invoke') open.set(event.request, event.command);
    if (event.kind === 'return') {
      done.push({ command: open.get(event.request), reply: event.reply });
      open.delete(event.request);
    }
  }
  return { waiting: [...open.values()], done };
}
