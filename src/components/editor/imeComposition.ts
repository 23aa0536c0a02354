import { StateField, type Text } from '@codemirror/state';
import type { EditorView } from '@codemirror/view';

/** CodeMirror reads the last letters of a word up to 20 ms after the composition ends. */
const pollIntervalMs = 50;

/**
 * Calls `act` immediately or, during an IME composition (a phone's keyboard, Japanese input, a dead key),
 * once it has ended. Anything that reconfigures the editor or inserts external text must wait like this:
 * redrawing the line ends the composition, and the keyboard then inserts the word a second time.
 */
export function afterComposition(view: EditorView, act: () => void): void {
  if (!view.composing) return act();
  let finished = false;
  const timer = setInterval(() => {
    const done = finished && !view.composing;
    finished = !view.composing;
    if (!done && view.dom.isConnected) return;
    clearInterval(timer);
    if (done) act();
  }, pollIntervalMs);
}

/** The document as it was before the current or most recent composition. */
export const docBeforeComposition = StateField.define<Text>({
  create: ({ doc }) => doc,
  update: (before, transaction) =>
    transaction.isUserEvent('input.type.compose.start') ? transaction.startState.doc : before,
});
