import { useCallback, useEffect, useRef, useState, type KeyboardEvent } from 'react';
import { useHistory } from '@docusaurus/router';
import useBaseUrl from '@docusaurus/useBaseUrl';
import { flushSync } from 'react-dom';
import { offerActions } from '../ui/Shortcuts/offered.ts';

/** The lesson takes the place of the task. A narrow window has room for one of the three. */
export type Column = 'task' | 'lesson' | 'code';

export const columns: readonly { readonly id: Column; readonly name: string }[] = [
  { id: 'task', name: 'Task' },
  { id: 'lesson', name: 'Lesson' },
  { id: 'code', name: 'Code' },
];

interface Ways {
  readonly onHistory: () => void;
  readonly onHint: () => void;
  /** Tells the next failure, or the one before. */
  readonly onFailure: (step: 1 | -1) => void;
  /** Below the base path. */
  readonly lesson: string;
  readonly next?: string;
}

/** What the columns show, and the keys that move between them. */
export function useColumns(ways: Ways) {
  const [shown, setShown] = useState<Column>('task');
  /** What is beside the code. It stays when a narrow window shows the code. */
  const [side, setSide] = useState<Exclude<Column, 'code'>>('task');
  const show = useCallback((column: Column) => {
    setShown(column);
    if (column !== 'code') setSide(column);
  }, []);
  const area = useRef<HTMLElement>(null);
  const left = useRef<HTMLDivElement>(null);
  const code = useRef<HTMLDivElement>(null);
  const history = useHistory();
  const home = useBaseUrl('/');

  const focus = useCallback(
    (column: 'task' | 'code', where: string) => {
      flushSync(() => show(column));
      (column === 'code' ? code : area).current?.querySelector<HTMLElement>(where)?.focus();
    },
    [show],
  );

  const latest = useRef(ways);
  useEffect(() => void (latest.current = ways));
  useEffect(() => {
    const go = (to: string | undefined) => to !== undefined && history.push(home + to.slice(1));
    return offerActions({
      editor: () => focus('code', editor),
      task: () => focus('task', task),
      results: () => focus('task', results),
      hint: () => latest.current.onHint(),
      history: () => latest.current.onHistory(),
      'next-failure': () => latest.current.onFailure(1),
      'previous-failure': () => latest.current.onFailure(-1),
      'next-exercise': () => go(latest.current.next),
      lesson: () => go(latest.current.lesson),
    });
  }, [focus, show, history, home]);

  /** F6 goes to the other column, also from within the editor. */
  function onKeyDown(event: KeyboardEvent) {
    if (event.key !== 'F6') return;
    event.preventDefault();
    if (code.current?.contains(event.target as Node)) focus('task', results);
    else focus('code', editor);
  }
  return { shown, side, show, area, left, code, keys: { onKeyDown } };
}

const editor = '[role="textbox"]';
const task = '[data-task-start]';
const results = '[data-column-start]';
