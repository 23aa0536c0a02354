import { useEffect, useRef, type KeyboardEvent as ReactKeyboardEvent } from 'react';
import { shortcutKey } from '../../features/course/shortcut-key.ts';
import { keyMove } from '../../figures/timeline/keyboard-navigation.ts';
import {
  machineActions,
  messageActions,
  serverActions,
  type Action,
} from '../../features/cluster-lab/actions.ts';
import type { Violation } from '../../features/cluster-lab/invariant-monitor.ts';
import { singleKeysAreOn } from '../ui/Shortcuts/useShortcuts.ts';
import type { ChosenThing } from './chosen.ts';
import type { LabView } from './useLabView.ts';
import type { LabController } from './useLab.ts';

interface LabKeys {
  readonly controller: LabController;
  readonly view: LabView;
  readonly chosen: ChosenThing;
  readonly violations: readonly Violation[];
  /** Whether keys also work when nothing has the focus. */
  readonly page: boolean;
}

/**
 * The keys of the lab (src/features/cluster-lab/keys.ts), for its own element. On the lab’s own page, they also work before
 * anything has the focus.
 */
export function useLabKeys(lab: LabKeys): (event: ReactKeyboardEvent) => void {
  const latest = useRef(lab);
  latest.current = lab;
  const { page } = lab;
  useEffect(() => {
    if (!page) return;
    const listen = (event: KeyboardEvent) => event.target === document.body && press(event, latest.current);
    document.addEventListener('keydown', listen);
    return () => document.removeEventListener('keydown', listen);
  }, [page]);
  return (event) => press(event.nativeEvent, latest.current);
}

function press(event: KeyboardEvent, lab: LabKeys): void {
  const { target, ctrlKey, metaKey, altKey } = event;
  const key = shortcutKey(event);
  if (event.defaultPrevented || event.isComposing || altKey || isField(target)) return;
  if (ctrlKey || metaKey) {
    if (key !== 'z') return;
    lab.controller.undo();
  } else if (key.length === 1 && key !== ' ' && !singleKeysAreOn()) return;
  else if (!isFor(target, key) || !pressed(key, lab)) return;
  event.preventDefault();
}

const isField = (target: EventTarget | null): boolean =>
  target instanceof Element &&
  target.closest('input:not([type="range"], [type="checkbox"]), textarea, select') !== null;

/** Whether the lab may use a key. The space key presses a focused button, and the arrow keys scroll a focused panel. */
const isFor = (target: EventTarget | null, key: string): boolean =>
  !(target instanceof Element) ||
  !(
    (key === ' ' && target.closest('button, a, summary')) ||
    (key.startsWith('Arrow') && target.closest('[role="tabpanel"], [role="tablist"]'))
  );

/** Carries out the action of a key. Returns false if it has none. */
function pressed(key: string, lab: LabKeys): boolean {
  const { view, controller } = lab;
  const to = keyMove(key, view.story, controller.clock.now());
  if (to) controller.clock.settle(to);
  else if (key === ' ') view.element.current?.querySelector<HTMLButtonElement>('[data-play]')?.click();
  else if (key === 'Escape') view.select(null);
  else if (/^[1-9]$/.test(key)) return chooseServer(Number(key), lab);
  else return pressLetter(key.toLowerCase(), lab);
  return true;
}

function chooseServer(number: number, { view: { frame, select } }: LabKeys): boolean {
  const node = frame.nodes[number - 1];
  if (node) select({ kind: 'node', name: node.name });
  return node !== undefined;
}

function pressLetter(letter: string, lab: LabKeys): boolean {
  const action = actionsOn(lab.chosen).find(({ key }) => key === letter);
  if (action) {
    lab.view.act(action.does);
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
      const { futures } = lab.controller.lab;
      if (futures.kind === 'two') lab.controller.show(futures.shown === 'first' ? 'second' : 'first');
      return futures.kind === 'two';
    }
    case 'b':
      if (lab.violations[0]) lab.view.goTo(lab.violations[0].after);
      return lab.violations.length > 0;
    default:
      return false;
  }
}

function actionsOn(chosen: ChosenThing): readonly Action[] {
  if (chosen === null) return [];
  return chosen.kind === 'message'
    ? messageActions(chosen.message)
    : [...machineActions(chosen.server), ...serverActions(chosen.server)];
}

function chooseMessage({ view: { frame, selected, select } }: LabKeys): boolean {
  const numbers = frame.flights.filter(({ fate }) => fate !== 'lost').map(({ flight }) => flight.number);
  const at = selected?.kind === 'message' ? numbers.indexOf(selected.number) : -1;
  const next = numbers[(at + 1) % Math.max(1, numbers.length)];
  if (next !== undefined) select({ kind: 'message', number: next });
  return next !== undefined;
}

function focus({ view: { element } }: LabKeys, field: 'command' | 'line'): boolean {
  const input = element.current?.querySelector<HTMLInputElement>(`[data-field="${field}"]`);
  input?.focus();
  input?.select();
  return input != null;
}
