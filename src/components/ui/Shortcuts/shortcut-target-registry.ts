import type { SidebarLesson } from '../../../features/course/sidebar-lessons.ts';
import type { ShortcutId } from '../../../features/shortcuts/shortcuts.ts';

let lessons: readonly SidebarLesson[] = [];
let nextOnPath: string | undefined;

/**
 * Registers the lessons that the next and previous shortcuts move through.
 *
 * @param next where the next shortcut leads if `lessons` has nothing after the page
 * @returns a function that unregisters them
 */
export function registerLessonsForShortcuts(registered: readonly SidebarLesson[], next?: string): () => void {
  [lessons, nextOnPath] = [registered, next];
  return () => {
    if (lessons === registered) [lessons, nextOnPath] = [[], undefined];
  };
}

export const lessonsForShortcuts = () => lessons;
export const nextOnPathForShortcuts = () => nextOnPath;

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
