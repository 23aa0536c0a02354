import type { SidebarLesson } from '../../../features/course/sidebar-lessons.ts';
import type { ShortcutId } from '../../../features/course/shortcuts.ts';

let lessons: readonly SidebarLesson[] = [];

/**
 * Registers the lessons that the next and previous shortcuts move through.
 *
 * @returns a function that unregisters them
 */
export function offer(offered: readonly SidebarLesson[]): () => void {
  lessons = offered;
  return () => {
    if (lessons === offered) lessons = [];
  };
}

export const offeredLessons = () => lessons;

export type Actions = Readonly<Partial<Record<ShortcutId, () => void>>>;

let actions: Actions | undefined;

/**
 * Registers the handlers for an exercise page's own shortcuts.
 *
 * @returns a function that unregisters them
 */
export function offerActions(offered: Actions): () => void {
  actions = offered;
  return () => {
    if (actions === offered) actions = undefined;
  };
}

export const offeredActions = () => actions;
