import type { OpenedLesson } from './progress-overview.ts';
import { browserStorage, type KeyValueStorage } from '../progress/storage.ts';

const key = 'lockstep:v1:last-lesson';

/** Stores the last lesson that was opened. Does nothing if storage is blocked or full. */
export function createLastLessonStore(storage: KeyValueStorage | undefined) {
  return {
    read(): OpenedLesson | undefined {
      try {
        const opened: unknown = JSON.parse(storage?.getItem(key) ?? 'null');
        return isOpenedLesson(opened) ? opened : undefined;
      } catch {
        return undefined;
      }
    },
    save(opened: OpenedLesson): void {
      try {
        storage?.setItem(key, JSON.stringify(opened));
      } catch {
        // Storage is full. Only a failure to save the learner's code is worth a warning.
      }
    },
  };
}

let shared: ReturnType<typeof createLastLessonStore> | undefined;

export const lastLessonStore = () => (shared ??= createLastLessonStore(browserStorage()));

function isOpenedLesson(value: unknown): value is OpenedLesson {
  const opened = value as OpenedLesson | null;
  return (
    typeof opened === 'object' &&
    opened !== null &&
    typeof opened.title === 'string' &&
    typeof opened.path === 'string' &&
    opened.path.startsWith('/') &&
    typeof opened.openedAt === 'number'
  );
}
