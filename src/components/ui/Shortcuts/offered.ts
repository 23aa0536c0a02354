import type { Lesson } from '../../../features/course/course.ts';
import type { ShortcutId } from '../../../features/course/shortcuts.ts';

let lessons: readonly Lesson[] = [];

/** An open lesson registers its neighbours for the keyboard shortcuts. @returns a function that removes them */
export function offer(offered: readonly Lesson[]): () => void {
  lessons = offered;
  return () => {
    if (lessons === offered) lessons = [];
  };
}

export const offeredLessons = () => lessons;

export type Actions = Readonly<Partial<Record<ShortcutId, () => void>>>;

let actions: Actions | undefined;

/** The page of an exercise registers the actions of its own keys. @returns a function that removes them */
export function offerActions(offered: Actions): () => void {
  actions = offered;
  return () => {
    if (actions === offered) actions = undefined;
  };
}

export const offeredActions = () => actions;
