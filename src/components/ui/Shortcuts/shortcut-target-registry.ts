import type { SidebarLesson } from '../../../features/course/sidebar-lessons.ts';
import type { ShortcutId } from '../../../features/course/shortcuts.ts';

let lessons: readonly SidebarLesson[] = [];

/**
 * Registers the lessons that the next and previous shortcuts move through.
 *
 * @returns a function that unregisters them
 */
export function registerLessonsForShortcuts(registered: readonly SidebarLesson[]): () => void {
  lessons = registered;
  return () => {
    if (lessons === registered) lessons = [];
  };
}

export const lessonsForShortcuts = () => lessons;

export type ShortcutActions = Readonly<Partial<Record<ShortcutId, () => void>>>;

let actions: ShortcutActions | undefined;

/**
 * Registers the handlers for an exercise page's own shortcuts.
 *
 * @returns a function that unregisters them
 */
export function registerShortcutActions(registered: ShortcutActions): () => void {
  actions = registered;
  return () => {
    if (actions === registered) actions = undefined;
  };
}

export const registeredShortcutActions = () => actions;
