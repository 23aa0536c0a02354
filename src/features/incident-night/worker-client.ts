import type { IncidentRun } from '../../systems/incident/incident-sample.ts';
import type { IncidentCause, IncidentDecision } from '../../systems/incident/incident.ts';

/** The arguments of `simulateIncident`. */
export type IncidentRequest = readonly [
  cause: IncidentCause,
  decided: readonly IncidentDecision[],
  until: number,
];

/** Simulates incidents in a worker, because one takes seconds on a slow phone. Results are cached. */
export interface IncidentSimulator {
  simulate(...request: IncidentRequest): Promise<IncidentRun>;
}

/** @param start starts worker.entry.ts */
export function createIncidentSimulator(start: () => Worker): IncidentSimulator {
  const cache = new Map<string, Promise<IncidentRun>>();
  const waiting: { readonly resolve: (result: IncidentRun) => void; readonly reject: () => void }[] = [];
  let worker: Worker | undefined;
  return {
    simulate(...request) {
      const key = JSON.stringify(request);
      const result =
        cache.get(key) ??
        new Promise<IncidentRun>((resolve, reject) => {
          if (!worker) {
            worker = start();
            // The worker responds in request order.
            worker.onmessage = ({ data }: MessageEvent<IncidentRun>) => waiting.shift()!.resolve(data);
            // The script failed to load, so the next request starts a new worker.
            worker.onerror = () => {
              worker = undefined;
              cache.clear();
              for (const { reject } of waiting.splice(0)) reject();
            };
          }
          waiting.push({ resolve, reject });
          worker.postMessage(request);
        });
      cache.set(key, result);
      return result;
    },
  };
}
