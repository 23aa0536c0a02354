import type { LossReason, NodeId, Time, Trace, TracedMessage, TraceEvent } from '../sim/index.ts';

/** The state of a cluster after a prefix of a trace, computed by folding `applyEvent` over it. */
export interface TracedClusterState {
  readonly nodes: Map<NodeId, NodeState>;
  /** The messages in flight, in the order in which they were sent. */
  readonly inFlight: Set<MessageFlight>;
  /** The cut links, one per direction, keyed by sender and receiver: `n1 n2`. */
  readonly cuts: Map<string, CutLink>;
  /** The pending client requests, keyed by client and request ID: `c 3`. */
  readonly pendingRequests: Map<string, PendingRequest>;
}

export interface NodeState {
  readonly status: 'up' | 'paused' | 'down';
  /** While the node is down, its last state. Null before it has started for the first time. */
  readonly state: unknown;
  readonly timers: readonly RunningTimer[];
  /** Whether it's waiting for a disk sync. */
  readonly isSyncing: boolean;
}

export interface RunningTimer {
  readonly name: string;
  readonly setAt: Time;
  readonly due: Time;
}

export interface CutLink {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly since: Time;
}

export interface PendingRequest {
  readonly client: NodeId;
  readonly command: unknown;
}

/**
 * One transmission of a message, from when it's sent until it arrives or is lost. A duplicated message has
 * two.
 */
export interface MessageFlight extends Omit<TracedMessage, 'ends'> {
  /** Its index in the list of all flights, which identifies it. */
  readonly number: number;
  readonly copy: boolean;
  /** Whether its delivery was delayed because the receiver was paused or syncing. */
  held: boolean;
  /** Null until the trace records its delivery or loss. It's set only once. */
  end: MessageDeliveryOrLoss | null;
}

export interface MessageDeliveryOrLoss {
  readonly at: Time;
  readonly event: number;
  /** Null if it arrived. */
  readonly lost: LossReason | null;
}

/**
 * The fraction of its route at which an immediately lost message is drawn. The trace records no position for
 * a loss.
 */
export const lostMessageRouteFraction = 0.42;

export const emptyClusterState = ({ nodes }: Pick<Trace, 'nodes'>): TracedClusterState => ({
  nodes: new Map(nodes.map((name) => [name, { status: 'down', state: null, timers: [], isSyncing: false }])),
  inFlight: new Set(),
  cuts: new Map(),
  pendingRequests: new Map(),
});

export const copyClusterState = ({
  nodes,
  inFlight,
  cuts,
  pendingRequests,
}: TracedClusterState): TracedClusterState => ({
  nodes: new Map(nodes),
  inFlight: new Set(inFlight),
  cuts: new Map(cuts),
  pendingRequests: new Map(pendingRequests),
});

/**
 * Applies one event to the state, in place: a figure may need the state after any of 20,000 events, 60 times
 * per second.
 *
 * @param flight the message that the event sends, delivers or loses
 */
export function applyEvent(state: TracedClusterState, event: TraceEvent, flight?: MessageFlight): void {
  const { nodes, inFlight, cuts, pendingRequests } = state;
  switch (event.kind) {
    case 'send':
    case 'duplicate':
      return void (flight && inFlight.add(flight));
    case 'lose':
      return void (flight && inFlight.delete(flight));
    case 'deliver':
      if (flight) inFlight.delete(flight);
      break;
    case 'cut':
      return void cuts.set(`${event.node} ${event.to}`, { from: event.node, to: event.to, since: event.at });
    case 'heal':
      return void cuts.delete(`${event.node} ${event.to}`);
    case 'invoke':
      return void pendingRequests.set(`${event.node} ${event.request}`, {
        client: event.node,
        command: event.command,
      });
    case 'return':
      return void pendingRequests.delete(`${event.node} ${event.request}`);
  }
  const node = 'node' in event ? nodes.get(event.node) : undefined;
  if ('node' in event && node) nodes.set(event.node, nodeAfter(node, event));
}

function nodeAfter(node: NodeState, event: TraceEvent): NodeState {
  switch (event.kind) {
    case 'start':
      return { status: 'up', state: event.state, timers: [], isSyncing: false };
    case 'crash':
    case 'stop':
      return { status: 'down', state: node.state, timers: [], isSyncing: false };
    case 'pause':
      return { ...node, status: 'paused' };
    case 'resume':
      return { ...node, status: 'up' };
    case 'deliver':
      return event.state === undefined ? node : { ...node, state: event.state };
    case 'timer':
      return {
        ...node,
        timers: without(node.timers, event.timer),
        state: event.state === undefined ? node.state : event.state,
      };
    case 'cancel-timer':
      return { ...node, timers: without(node.timers, event.timer) };
    case 'set-timer': {
      const { timer: name, at: setAt, due } = event;
      return { ...node, timers: [...without(node.timers, name), { name, setAt, due }] };
    }
    case 'syncing':
      return { ...node, isSyncing: true };
    case 'synced':
      return { ...node, isSyncing: false, state: event.state === undefined ? node.state : event.state };
    default:
      return node;
  }
}

const without = (timers: readonly RunningTimer[], name: string): readonly RunningTimer[] =>
  timers.filter((timer) => timer.name !== name);
