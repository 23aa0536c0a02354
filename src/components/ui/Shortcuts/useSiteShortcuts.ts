import { useEffect } from 'react';
import { useHistory } from '@docusaurus/router';
import useBaseUrl from '@docusaurus/useBaseUrl';
import { findLessonWithNeighbors } from '../../../features/course/sidebar-lessons.ts';
import { progressReader } from '../../../features/progress/read-progress.ts';
import {
  createShortcutMatcher,
  exerciseShortcuts,
  lessonShortcuts,
} from '../../../features/shortcuts/shortcuts.ts';
import { normalizeShortcutKey } from '../../../features/shortcuts/normalize-shortcut-key.ts';
import { createTypingGuard } from '../../../features/shortcuts/shortcut-typing-guard.ts';
import {
  registeredShortcutActions,
  lessonsForShortcuts,
  nextOnPathForShortcuts,
  type ShortcutActions,
} from './shortcut-target-registry.ts';
import { canonicalPath } from '../../../lib/text/canonical-path.ts';

const setting = 'single-key-shortcuts';
export const areSingleKeyShortcutsEnabled = () => progressReader().readSetting(setting) ?? true;
export const setSingleKeyShortcutsEnabled = (on: boolean) => progressReader().saveSetting(setting, on);

/** Handles the site's keyboard shortcuts while the component is mounted. */
export function useSiteShortcuts(onHelp: () => void): void {
  const history = useHistory();
  const home = useBaseUrl('/');
  useEffect(() => {
    const go = (href: string | undefined) => href !== undefined && history.push(href);
    // Read the URL, which is ahead of the rendered page when the key is pressed twice quickly.
    const place = () =>
      findLessonWithNeighbors(lessonsForShortcuts(), canonicalPath(history.location.pathname));
    const actions: ShortcutActions = {
      help: onHelp,
      next: () => go(place().next?.href ?? nextOnPathForShortcuts()),
      previous: () => go(place().previous?.href),
      exercise: goToExercise,
      progress: () => go(`${home}progress/`),
      home: () => go(home),
    };
    const inLesson = createShortcutMatcher(lessonShortcuts);
    const inExercise = createShortcutMatcher(exerciseShortcuts);
    const guard = createTypingGuard();
    function onKeyDown(event: KeyboardEvent) {
      const { ctrlKey, metaKey, altKey, timeStamp: at } = event;
      const key = normalizeShortcutKey(event);
      const exerciseActions = registeredShortcutActions();
      const isShortcutKey = (exerciseActions ? exerciseShortcuts : lessonShortcuts).some(({ keys }) =>
        keys.includes(key),
      );
      // A key with Ctrl or Cmd, or in a field, is neither a single-key shortcut nor stray text.
      const isStray = !ctrlKey && !metaKey && !consumesKeys(event.target);
      guard.press(isStray ? key : 'Control', at, isShortcutKey);
      if (event.defaultPrevented || event.isComposing || event.repeat) return;
      if (key === 'Enter' && (ctrlKey || metaKey)) return runEnclosingEditor(event);
      if (!isStray || altKey || !areSingleKeyShortcutsEnabled()) return;
      const shortcut = (exerciseActions ? inExercise : inLesson)({ key, at });
      if (!shortcut) return;
      event.preventDefault();
      const act = exerciseActions?.[shortcut] ?? actions[shortcut];
      if (act) guard.schedule(act, { focusesEditor: shortcut === 'editor' });
    }
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [history, home, onHelp]);
}

/** True where keys enter text or make a choice: in editors, fields and lists, and while a dialog is open. */
const consumesKeys = (target: EventTarget | null) =>
  document.querySelector('dialog[open]') !== null ||
  (target instanceof Element &&
    target.closest(
      'input, textarea, select, [contenteditable]:not([contenteditable="false"]), [role="textbox"], [role="combobox"], [role="listbox"], [role="menu"]',
    ) !== null);

/** Mod+Enter outside the editor, for example on a tab or in the results, does the same as inside it. */
function runEnclosingEditor(event: KeyboardEvent) {
  const region = event.target instanceof Element ? event.target.closest('[data-will]') : null;
  const button = region?.querySelector<HTMLButtonElement>('button[data-does-it]');
  if (!button) return;
  event.preventDefault();
  button.click();
}

function goToExercise() {
  const exercise = document.querySelector<HTMLElement>('[data-exercise]');
  if (!exercise) return;
  exercise.tabIndex = -1;
  exercise.focus({ preventScroll: true });
  exercise.scrollIntoView();
}
