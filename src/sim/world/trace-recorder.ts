import type { TraceEvent } from '../trace/trace.ts';
import type { TraceEventSink } from './internal-types.ts';

/** Keeps the first events of a run, and counts the ones that did not fit. */
export interface TraceRecorder extends TraceEventSink {
  readonly events: readonly TraceEvent[];
  omitted(): number;
}

/** @param limit the maximum number of events, or `clients` for only their requests and responses */
export function createTraceRecorder(limit: number | true | 'clients' = true): TraceRecorder {
  const capacity = typeof limit === 'number' ? limit : 200_000;
  const events: TraceEvent[] = [];
  let omitted = 0;
  return {
    events,
    omitted: () => omitted,
    push(event) {
      if (limit === 'clients' && event.kind !== 'invoke' && event.kind !== 'return') return;
      if (events.length < capacity) events.push(event);
      else omitted += 1;
    },
  };
}
