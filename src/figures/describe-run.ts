/** Applies a system's description to a trace. Its data can come from a learner's code, so any call can throw. */
import type { NodeId } from '../sim/index.ts';
import {
  effectsOf,
  literalLabel,
  type MessageLabel,
  type ObservedStep,
  type SystemDescription,
} from '../sim/trace/description.ts';
import { formatEvent } from '../sim/trace/format.ts';
import type { MessageFlight } from './cluster-state.ts';
import { messageFlightOfEvent, type IndexedTrace } from './trace-index.ts';

export function tryDescribing<Result>(describe: () => Result): Result | undefined {
  try {
    return describe();
  } catch {
    return undefined;
  }
}

/** A message's declared label, or else its literal value. */
export function labelOf(
  description: SystemDescription,
  { message, role }: Pick<MessageFlight, 'message' | 'role'>,
): MessageLabel {
  const declared = tryDescribing((): MessageLabel | undefined => {
    if (role === 'request') return description.request && { text: description.request(message) };
    return role === 'reply' ? description.response?.(message) : description.message?.(message);
  });
  const label: MessageLabel =
    typeof declared?.text === 'string' ? declared : { text: literalLabel(message), visibility: 'always' };
  return role === 'message' ? label : { ...label, isReply: role === 'reply' };
}

/** States the event at an index of the trace in one sentence, without a reason. */
export function describeEvent(
  { trace, index }: IndexedTrace,
  description: SystemDescription,
  at: number,
): string {
  const event = trace.events[at];
  if (!event) return '';
  const clause = formatEvent(event, (id) => {
    const flight = index.flightsById.get(id)?.[0];
    return flight ? `“${labelOf(description, flight).text}”` : `#${id}`;
  });
  // Only an article is capitalized, so that node names stay as they are.
  return `${clause.replace(/^the /, 'The ').replace(/\.$/, '')}.`;
}

/** Whether a program threw while it handled this event. The trace then doesn't show what the step would have done. */
export const hasThrown = ({ trace }: IndexedTrace, index: number): boolean =>
  trace.events[index + 1]?.kind === 'error';

const observedStepsCache = new WeakMap<IndexedTrace, ReadonlyMap<number, ObservedStep>>();

/** Every step of a node's program, by the index of its first event. */
export function observedSteps(indexedTrace: IndexedTrace): ReadonlyMap<number, ObservedStep> {
  const cached = observedStepsCache.get(indexedTrace);
  if (cached) return cached;
  const { events, nodes } = indexedTrace.trace;
  const steps = new Map<number, ObservedStep>();
  const latest = new Map<NodeId, ObservedStep>();
  let states: ObservedStep['states'] = Object.fromEntries(nodes.map((node) => [node, undefined]));
  for (const { at, start, end } of indexedTrace.steps) {
    const [event, input] = [events[start]!, inputAt(indexedTrace, start)];
    if (!input || !('node' in event) || !nodes.includes(event.node)) continue;
    const { node } = event;
    if ('state' in event && event.state !== undefined) states = { ...states, [node]: event.state };
    const [previous, after, effects] = [latest.get(node), states[node], events.slice(start + 1, end)];
    const sent = effectsOf({ effects }, 'send').flatMap(({ role, message }) =>
      role === 'message' ? [message] : [],
    );
    const step = {
      node,
      at,
      input,
      before: previous ? previous.after : after,
      after,
      effects,
      sent,
      states,
      previous,
    };
    steps.set(start, step);
    latest.set(node, step);
  }
  observedStepsCache.set(indexedTrace, steps);
  return steps;
}

function inputAt(indexedTrace: IndexedTrace, index: number): ObservedStep['input'] | undefined {
  const event = indexedTrace.trace.events[index]!;
  if (event.kind === 'start' || event.kind === 'synced' || event.kind === 'timer') return event;
  const flight = event.kind === 'deliver' && messageFlightOfEvent(indexedTrace, index);
  if (!flight) return undefined;
  const { role, from, message, request } = flight;
  return role === 'request'
    ? { kind: 'request', from, request, command: message }
    : { kind: 'message', from: [from], message };
}
