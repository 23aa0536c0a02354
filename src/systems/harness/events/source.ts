import { cancelTimer, reply, send, setTimer, type NodeId, type Program } from '../../../sim/index.ts';

export interface Source<Event> {
  /** Everything that has happened, in order. */
  readonly events: readonly Event[];
  /** The ids of the events that others have published. */
  readonly kept: readonly string[];
}

export type FromSource<Event> =
  | { readonly kind: 'event'; readonly id: string; readonly event: Event }
  | { readonly kind: 'kept'; readonly id: string };

export type ToSource =
  | { readonly kind: 'acknowledge'; readonly id: string }
  | { readonly kind: 'publish'; readonly id: string; readonly event: unknown };

const redeliverAfter = 120;

/** Turns what a client says into an event, and delivers it until it is acknowledged: at least once, in any order. */
export const source = <Event>(
  to: NodeId,
  eventIn: (words: string, events: readonly Event[]) => Event,
): Program<Source<Event>, FromSource<Event> | ToSource, string, string> => ({
  init: () => ({ events: [], kept: [] }),
  step(state, input) {
    const deliver = (event: Event, id: string) => [
      send(to, { kind: 'event', id, event } as const),
      setTimer(id, redeliverAfter),
    ];
    if (input.kind === 'request') {
      const event = eventIn(input.command, state.events);
      const events = [...state.events, event];
      return {
        state: { ...state, events },
        effects: [reply(input, 'recorded'), ...deliver(event, `event-${events.length}`)],
      };
    }
    if (input.kind === 'timer')
      return {
        state,
        effects: deliver(state.events[Number(input.timer.slice('event-'.length)) - 1]!, input.timer),
      };
    if (input.kind !== 'message') return { state, effects: [] };
    const { message, from } = input;
    if (message.kind === 'acknowledge') return { state, effects: [cancelTimer(message.id)] };
    if (message.kind !== 'publish') return { state, effects: [] };
    const kept = [...new Set([...state.kept, message.id])];
    return { state: { ...state, kept }, effects: [send(from, { kind: 'kept', id: message.id })] };
  },
});
