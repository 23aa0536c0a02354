import { cancelTimer, reply, send, setTimer, type NodeId, type Program } from '../../../sim/index.ts';

export interface EventSourceState<Event> {
  /** All recorded events, in order. */
  readonly events: readonly Event[];
}

export interface MessageFromSource<Event> {
  readonly kind: 'event';
  readonly id: string;
  readonly event: Event;
}

export interface MessageToSource {
  readonly kind: 'acknowledge';
  readonly id: string;
}

const redeliveryDelayMs = 120;

/**
 * A node that turns each client command into an event, and redelivers it to `to` until it's acknowledged: at
 * least once, in any order.
 */
export const eventSource = <Event>(
  to: NodeId,
  parseEvent: (command: string, events: readonly Event[]) => Event,
): Program<EventSourceState<Event>, MessageFromSource<Event> | MessageToSource, string, string> => ({
  init: () => ({ events: [] }),
  step(state, input) {
    const deliver = (event: Event, id: string) => [
      send(to, { kind: 'event', id, event } as const),
      setTimer(id, redeliveryDelayMs),
    ];
    if (input.kind === 'request') {
      const event = parseEvent(input.command, state.events);
      const events = [...state.events, event];
      return {
        state: { events },
        effects: [reply(input, 'recorded'), ...deliver(event, `event-${events.length}`)],
      };
    }
    if (input.kind === 'timer')
      return {
        state,
        effects: deliver(state.events[Number(input.timer.slice('event-'.length)) - 1]!, input.timer),
      };
    if (input.kind !== 'message' || input.message.kind !== 'acknowledge') return { state, effects: [] };
    return { state, effects: [cancelTimer(input.message.id)] };
  },
});
