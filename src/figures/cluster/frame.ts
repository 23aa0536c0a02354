import type { NodeId, Time } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import type { Asked, ClusterState, Cut, Flight, NodeState, Timer } from '../cluster-state.ts';
import type { Moment } from '../playhead.ts';
import { nodeRole, serverOf, type NodeRole, type ServerFrame } from '../raft-state.ts';
import { stateAfter, type IndexedTrace } from '../trace-index.ts';
import { placed, type FlightFrame } from './flights.ts';

/** Everything that the stage shows at one moment. */
export interface Frame extends Moment {
  readonly nodes: readonly NodeFrame[];
  /** Those on their way, those waiting at a paused node, and those lost a moment ago. */
  readonly flights: readonly FlightFrame[];
  readonly cuts: readonly Cut[];
  /** The open requests of clients. */
  readonly asked: readonly Asked[];
}

/** One node at one moment. */
export interface NodeFrame {
  readonly name: NodeId;
  readonly status: NodeState['status'];
  readonly state: unknown;
  /** Its state as a server of Raft; null if it is not one, or has never started. While it is down, its last state. */
  readonly server: ServerFrame | null;
  /** Its role in the cluster; null while it is down. */
  readonly standing: NodeRole | 'pre-candidate' | null;
  readonly timers: readonly TimerFrame[];
}

export interface TimerFrame extends Timer {
  /** The time until it fires, and the longest time for which any node set this timer. */
  readonly left: Time;
  readonly portion: number;
}

export function frameAt(frames: IndexedTrace, { event, time }: Moment): Frame {
  const within = Math.max(0, Math.min(event, frames.trace.events.length));
  return frameOf(frames, stateAfter(frames, within), { event: within, time });
}

/** @param state the state after the events of this moment. Until the next event, only the time changes. */
export function frameOf(frames: IndexedTrace, state: ClusterState, { event, time }: Moment): Frame {
  const { trace, index } = frames;
  const { messages, time: travelled } = index.travelled;
  /** How long a message usually travels. */
  const travel = messages === 0 ? 10 : Math.max(1, travelled / messages);
  const flights = [...state.flying, ...lostLately(frames, event, time - travel)];
  return {
    event,
    time,
    nodes: trace.nodes.map((name) => nodeFrame(name, state.nodes.get(name)!, time, index.longest)),
    flights: placed(flights, state, time, travel),
    cuts: [...state.cuts.values()],
    asked: [...state.asked.values()],
  };
}

/** A lost message remains visible for as long as a message usually travels. */
function lostLately({ index: { lost } }: IndexedTrace, event: number, since: Time): readonly Flight[] {
  const to = partitionPoint(lost, ({ end }) => end!.event < event);
  const from = partitionPoint(lost, ({ end }) => end!.at <= since);
  return lost.slice(from, to);
}

function nodeFrame(
  name: NodeId,
  { status, state, timers }: NodeState,
  time: Time,
  longest: ReadonlyMap<string, Time>,
): NodeFrame {
  const server = serverOf(state);
  return {
    name,
    status,
    state,
    server,
    standing: status === 'down' ? null : (server?.role ?? nodeRole(state)),
    timers: timers.map((timer) => {
      const left = Math.max(0, timer.due - time);
      return { ...timer, left, portion: Math.min(1, left / (longest.get(timer.name) || 1)) };
    }),
  };
}

export const nodeOf = (frame: Frame, name: NodeId): NodeFrame | undefined =>
  frame.nodes.find((node) => node.name === name);

/** If several nodes consider themselves leader, the one with the latest term is. */
export function leaderOf(nodes: readonly NodeFrame[]): NodeFrame | null {
  const leaders = nodes.filter(({ standing, server }) => standing === 'leader' && server !== null);
  return leaders.reduce<NodeFrame | null>(
    (best, node) => (!best || node.server!.currentTerm > best.server!.currentTerm ? node : best),
    null,
  );
}
