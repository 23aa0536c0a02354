import { useEffect, useRef, type KeyboardEvent as ReactKeyboardEvent } from 'react';
import { normalizeShortcutKey } from '../../features/shortcuts/normalize-shortcut-key.ts';
import {
  serverFaultActions,
  messageFaultActions,
  serverAdminActions,
  type LabAction,
} from '../../features/cluster-lab/actions.ts';
import type { MonitoredViolation } from '../../features/cluster-lab/invariant-monitor.ts';
import { areSingleKeyShortcutsEnabled } from '../ui/Shortcuts/useSiteShortcuts.ts';
import type { LabViewState } from './useLabViewState.ts';
import type { LabController } from './useLabController.ts';

interface ShortcutContext {
  readonly controller: LabController;
  readonly view: LabViewState;
  readonly violations: readonly MonitoredViolation[];
  /** Whether keys also work when nothing has the focus. */
  readonly page: boolean;
}

/**
 * Returns the keydown handler for the lab's shortcuts (src/features/cluster-lab/shortcuts.ts). On the lab's own
 * page, they also work while nothing has the focus.
 */
export function useLabShortcuts(lab: ShortcutContext): (event: ReactKeyboardEvent) => void {
  const latest = useRef(lab);
  latest.current = lab;
  const { page } = lab;
  useEffect(() => {
    if (!page) return;
    const listen = (event: KeyboardEvent) =>
      event.target === document.body && handleKeyDown(event, latest.current);
    document.addEventListener('keydown', listen);
    return () => document.removeEventListener('keydown', listen);
  }, [page]);
  return (event) => handleKeyDown(event.nativeEvent, latest.current);
}

function handleKeyDown(event: KeyboardEvent, lab: ShortcutContext): void {
  const { target, ctrlKey, metaKey, altKey } = event;
  const key = normalizeShortcutKey(event);
  if (event.defaultPrevented || event.isComposing || altKey || isField(target)) return;
  if (ctrlKey || metaKey) {
    if (key !== 'z') return;
    lab.controller.undo();
  } else if (key.length === 1 && key !== ' ' && !areSingleKeyShortcutsEnabled()) return;
  else if (!mayHandleKey(target, key) || !runShortcut(key, lab)) return;
  event.preventDefault();
}

const isField = (target: EventTarget | null): boolean =>
  target instanceof Element &&
  target.closest('input:not([type="range"], [type="checkbox"]), textarea, select') !== null;

/** Whether the lab may use a key. The space key presses a focused button, and the arrow keys scroll a focused panel. */
const mayHandleKey = (target: EventTarget | null, key: string): boolean =>
  !(target instanceof Element) ||
  !(
    (key === ' ' && target.closest('button, a, summary')) ||
    (/^(Arrow|Page)/.test(key) && target.closest('[role="tabpanel"], [role="tablist"]'))
  );

/** Runs a key's action. Returns false if it has none. */
function runShortcut(key: string, lab: ShortcutContext): boolean {
  const { view } = lab;
  if (view.playback.pressKey(key)) return true;
  if (key === 'Escape') view.select(null);
  else if (/^[1-9]$/.test(key)) return chooseServer(Number(key), lab);
  else return runLetterShortcut(key.toLowerCase(), lab);
  return true;
}

function chooseServer(number: number, { view: { frame, select } }: ShortcutContext): boolean {
  const node = frame.nodes[number - 1];
  if (node) select({ kind: 'node', name: node.name });
  return node !== undefined;
}

function runLetterShortcut(letter: string, lab: ShortcutContext): boolean {
  const action = actionsOn(lab.view).find(({ key }) => key === letter);
  if (action) {
    lab.view.act(action.interventions, action.description);
    return true;
  }
  switch (letter) {
    case 'h':
      lab.view.act([{ kind: 'heal-all' }]);
      return true;
    case 'm':
      return chooseMessage(lab);
    case 'w':
      return focus(lab, 'command');
    case ':':
      return focus(lab, 'line');
    case 'o': {
      const { branches } = lab.controller.lab;
      if (branches.kind === 'two') lab.controller.show(branches.shown === 'first' ? 'second' : 'first');
      return branches.kind === 'two';
    }
    case 'b':
      if (lab.violations[0]) lab.view.goTo(lab.violations[0].after);
      return lab.violations.length > 0;
    default:
      return false;
  }
}

const actionsOn = ({ message, server }: LabViewState): readonly LabAction[] =>
  message
    ? messageFaultActions(message.flight)
    : [...serverFaultActions(server), ...serverAdminActions(server)];

function chooseMessage({ view: { messages, message, select } }: ShortcutContext): boolean {
  const next = messages[messages.findIndex((each) => each === message) + 1] ?? messages[0];
  if (next) select({ kind: 'message', number: next.flight.number });
  return next !== undefined;
}

function focus({ view: { element } }: ShortcutContext, field: 'command' | 'line'): boolean {
  const input = element.current?.querySelector<HTMLInputElement>(`[data-field="${field}"]`);
  input?.focus();
  input?.select();
  return input != null;
}
