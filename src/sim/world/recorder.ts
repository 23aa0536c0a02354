import type { TraceEvent } from '../trace/trace.ts';
import type { Recorder } from './core.ts';

/** Keeps the first events of a run, and counts the ones that did not fit. */
export interface TraceRecorder extends Recorder {
  readonly events: readonly TraceEvent[];
  omitted(): number;
}

/** @param keeping the maximum number of events, or `clients` for only their requests and answers */
export function createTraceRecorder(keeping: number | true | 'clients' = true): TraceRecorder {
  const room = typeof keeping === 'number' ? keeping : 200_000;
  const events: TraceEvent[] = [];
  let omitted = 0;
  return {
    events,
    omitted: () => omitted,
    push(event) {
      if (keeping === 'clients' && event.kind !== 'invoke' && event.kind !== 'return') return;
      if (events.length < room) events.push(event);
      else omitted += 1;
    },
  };
}
