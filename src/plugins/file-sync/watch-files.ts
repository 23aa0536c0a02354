import type { ExerciseId } from '../../grading/verdict/verdict.ts';

const pollIntervalMs = 150;

/**
 * Watches exercise files by polling. Editors save in different ways (in place, by renaming, or by deleting
 * and recreating), and some file systems emit no events (WSL, containers, network drives), but polling
 * detects every change. A change is reported once two consecutive polls agree, which skips half-written
 * files.
 */
export function watchFiles(signature: (id: ExerciseId) => Promise<string>) {
  const reported = new Map<ExerciseId, string>();
  const lastPolled = new Map<ExerciseId, string>();
  const listeners = new Set<(id: ExerciseId) => void>();
  let timer: NodeJS.Timeout | undefined;

  async function poll() {
    for (const [id, last] of reported) {
      const now = await signature(id);
      const settled = lastPolled.get(id) === now;
      lastPolled.set(id, now);
      if (now === last || !settled) continue;
      reported.set(id, now);
      for (const listener of listeners) listener(id);
    }
    timer = listeners.size > 0 ? setTimeout(poll, pollIntervalMs) : undefined;
  }

  return {
    /** Starts watching this file. It costs one `lstat` per poll while there are subscribers. */
    async include(id: ExerciseId): Promise<void> {
      if (reported.has(id)) return;
      const now = await signature(id);
      if (!reported.has(id)) reported.set(id, now);
    },

    subscribe(listener: (id: ExerciseId) => void): () => void {
      listeners.add(listener);
      timer ??= setTimeout(poll, pollIntervalMs);
      return () => void listeners.delete(listener);
    },
  };
}
