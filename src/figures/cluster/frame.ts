import type { NodeId, Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { PendingRequest, CutLink, MessageFlight, NodeState } from '../cluster-state.ts';
import type { Playhead } from '../playhead.ts';
import { clusterStateAfterEvents, type IndexedTrace } from '../trace-index.ts';
import { positionMessagesInFlight, type FlightFrame } from './message-positions.ts';
import { readRaftState, type RaftServerState } from '../../systems/raft/description/server-state.ts';

/** The state of a run at the playhead, as the cluster lab and the inspector show it. */
export interface ClusterFrame extends Playhead {
  readonly nodes: readonly NodeFrame[];
  /** Messages in flight, queued at a paused node, or recently lost. */
  readonly flights: readonly FlightFrame[];
  readonly cuts: readonly CutLink[];
  /** The pending client requests. */
  readonly pendingRequests: readonly PendingRequest[];
}

/** One node at one moment. */
export interface NodeFrame extends Pick<NodeState, 'status' | 'state' | 'timers'> {
  readonly name: NodeId;
  /** Its Raft state, or the last one while it's down. Null if it isn't a Raft server or has never started. */
  readonly server: RaftServerState | null;
  /** Its role in the cluster; null while it is down. */
  readonly role: RaftServerState['role'] | null;
}

export function clusterFrameAt(
  indexedTrace: IndexedTrace,
  { event: requestedEvent, time }: Playhead,
): ClusterFrame {
  const event = Math.max(0, Math.min(requestedEvent, indexedTrace.trace.events.length));
  const state = clusterStateAfterEvents(indexedTrace, event);
  const { trace, index } = indexedTrace;
  const { messages, totalLatency } = index.latencyTotals;
  /** The mean latency of the run's messages. */
  const typicalLatency = messages === 0 ? 10 : Math.max(1, totalLatency / messages);
  const flights = [...state.inFlight, ...recentlyLost(indexedTrace, event, time - typicalLatency)];
  return {
    event,
    time,
    nodes: trace.nodes.map((name) => nodeFrame(name, state.nodes.get(name)!)),
    flights: positionMessagesInFlight(flights, state, time, typicalLatency),
    cuts: [...state.cuts.values()],
    pendingRequests: [...state.pendingRequests.values()],
  };
}

/** A lost message remains visible for the duration of a typical delivery. */
function recentlyLost(
  { index: { lost } }: IndexedTrace,
  event: number,
  since: Time,
): readonly MessageFlight[] {
  const to = partitionPoint(lost, ({ end }) => end!.event < event);
  const from = partitionPoint(lost, ({ end }) => end!.at <= since);
  return lost.slice(from, to);
}

function nodeFrame(name: NodeId, { status, state, timers }: NodeState): NodeFrame {
  const server = readRaftState(state);
  return {
    name,
    status,
    state,
    server,
    role: status === 'down' ? null : (server?.role ?? null),
    timers,
  };
}

export const findNode = (frame: ClusterFrame, name: NodeId): NodeFrame | undefined =>
  frame.nodes.find((node) => node.name === name);

/** The leader with the highest term, or null if there is none. */
export function leaderOf(nodes: readonly NodeFrame[]): NodeFrame | null {
  const leaders = nodes.filter(({ role, server }) => role === 'leader' && server !== null);
  return leaders.reduce<NodeFrame | null>(
    (best, node) => (!best || node.server!.currentTerm > best.server!.currentTerm ? node : best),
    null,
  );
}
