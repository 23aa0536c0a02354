import type { NodeId, Time, Trace } from '../../../sim/index.ts';

export interface TimedNodeState {
  readonly at: Time;
  readonly state: unknown;
}

/** The states of a node, each with the time from which it had that state. A crash adds no entry. */
export const stateHistory = ({ events }: Trace, node: NodeId): TimedNodeState[] =>
  events.flatMap((event) =>
    'state' in event && event.node === node ? [{ at: event.at, state: event.state }] : [],
  );

/** The last state of each node; null for a node that is down. */
export function lastStateByNode({ events }: Trace): ReadonlyMap<NodeId, unknown> {
  const states = new Map<NodeId, unknown>();
  for (const event of events) {
    if ('state' in event) states.set(event.node, event.state);
    if (event.kind === 'crash' || event.kind === 'stop') states.set(event.node, null);
  }
  return states;
}

/**
 * The time since which a condition has held without interruption until the end. If a node lost a state in a crash,
 * because it was not on disk yet, the condition was interrupted.
 */
export function conditionHeldSince(
  changes: readonly TimedNodeState[],
  holds: (state: unknown) => boolean,
): Time | null {
  let since: Time | null = null;
  for (const { at, state } of changes) since = holds(state) ? (since ?? at) : null;
  return since;
}
