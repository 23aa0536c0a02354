import { useCallback, useEffect, useRef, type KeyboardEvent } from 'react';
import { useHistory } from '@docusaurus/router';
import useBaseUrl from '@docusaurus/useBaseUrl';
import { flushSync } from 'react-dom';
import { registerShortcutActions } from '../ui/Shortcuts/shortcut-target-registry.ts';
import type { WorkspaceColumn } from '../../features/exercise/workspace-state.ts';

interface ShortcutTargets {
  readonly onHistory: () => void;
  readonly onCloseRun: () => void;
  readonly onClosePanel: () => void;
  readonly onHint: () => void;
  /** A path relative to the site's base URL. */
  readonly lesson: string;
  readonly next?: string;
}

/** Provides refs for the workspace's columns, and registers the keyboard shortcuts that move between them. */
export function useWorkspaceShortcuts(show: (column: WorkspaceColumn) => void, targets: ShortcutTargets) {
  const area = useRef<HTMLElement>(null);
  const code = useRef<HTMLDivElement>(null);
  const history = useHistory();
  const home = useBaseUrl('/');

  const latest = useRef(targets);
  useEffect(() => void (latest.current = targets));

  const focus = useCallback(
    (column: 'task' | 'code', selector: string) => {
      flushSync(() => show(column));
      const target = (column === 'code' ? code : area).current?.querySelector<HTMLElement>(selector);
      // An open run covers the task and, in a narrow window, the editor.
      if (target?.offsetParent === null) flushSync(() => latest.current.onCloseRun());
      target?.focus();
    },
    [show],
  );

  useEffect(() => {
    const go = (to: string | undefined) => to !== undefined && history.push(home + to.slice(1));
    const uncover = (selector: string) => {
      flushSync(() => latest.current.onClosePanel());
      focus('task', selector);
    };
    return registerShortcutActions({
      editor: () => focus('code', editor),
      task: () => uncover(task),
      results: () => uncover(results),
      hint() {
        const focused = document.activeElement;
        flushSync(() => latest.current.onHint());
        // A hint closes the open panel, which might have had the focus.
        if (!focused?.isConnected) focus('task', results);
      },
      history: () => latest.current.onHistory(),
      'next-exercise': () => go(latest.current.next),
      lesson: () => go(latest.current.lesson),
    });
  }, [focus, history, home]);

  /** F6 moves the focus to the other column, even from inside the editor. */
  function onKeyDown(event: KeyboardEvent) {
    if (event.key !== 'F6') return;
    event.preventDefault();
    if (code.current?.contains(event.target as Node)) focus('task', results);
    else focus('code', editor);
  }
  return { area, code, keys: { onKeyDown } };
}

const editor = '[role="textbox"]';
const task = '[data-task-start]';
const results = '[data-column-start]';
