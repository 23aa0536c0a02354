import type { Life } from '../../systems/incident/sample.ts';
import type { Cause, Decision } from '../../systems/incident/incident.ts';

/** The arguments of `live`. */
export type Asked = readonly [cause: Cause, decided: readonly Decision[], until: number];

/** Lives nights in a worker, because a slow phone needs seconds for one. */
export interface Lives {
  live(...asked: Asked): Promise<Life>;
}

/** @param start starts worker.entry.ts */
export function createLives(start: () => Worker): Lives {
  const known = new Map<string, Promise<Life>>();
  const waiting: { readonly resolve: (life: Life) => void; readonly reject: () => void }[] = [];
  let worker: Worker | undefined;
  return {
    live(...asked) {
      const key = JSON.stringify(asked);
      const life =
        known.get(key) ??
        new Promise<Life>((resolve, reject) => {
          if (!worker) {
            worker = start();
            // It answers in the order of the questions.
            worker.onmessage = ({ data }: MessageEvent<Life>) => waiting.shift()!.resolve(data);
            // Its script did not arrive, so the next question starts another one.
            worker.onerror = () => {
              worker = undefined;
              known.clear();
              for (const { reject } of waiting.splice(0)) reject();
            };
          }
          waiting.push({ resolve, reject });
          worker.postMessage(asked);
        });
      known.set(key, life);
      return life;
    },
  };
}
