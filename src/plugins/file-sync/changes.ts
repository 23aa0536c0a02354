import type { ExerciseId } from '../../grading/verdict/verdict.ts';

const interval = 150;

/**
 * Checks files regularly, and reports which have changed. Editors save in different ways: they write the file, rename
 * another over it, or delete it and create it again. Not every file system reports these changes (WSL, containers,
 * network drives), but reading the disk finds them all. A change is reported once two checks in a row find the same,
 * so that no half-written file is reported.
 */
export function watchFiles(signature: (id: ExerciseId) => Promise<string>) {
  const told = new Map<ExerciseId, string>();
  const seen = new Map<ExerciseId, string>();
  const listeners = new Set<(id: ExerciseId) => void>();
  let timer: NodeJS.Timeout | undefined;

  async function look() {
    for (const [id, last] of told) {
      const now = await signature(id);
      const settled = seen.get(id) === now;
      seen.set(id, now);
      if (now === last || !settled) continue;
      told.set(id, now);
      for (const listener of listeners) listener(id);
    }
    timer = listeners.size > 0 ? setTimeout(look, interval) : undefined;
  }

  return {
    /** Reports changes to this file from now on. Costs one look at the disk per interval while anybody listens. */
    async include(id: ExerciseId): Promise<void> {
      if (told.has(id)) return;
      const now = await signature(id);
      if (!told.has(id)) told.set(id, now);
    },

    subscribe(listener: (id: ExerciseId) => void): () => void {
      listeners.add(listener);
      timer ??= setTimeout(look, interval);
      return () => void listeners.delete(listener);
    },
  };
}
