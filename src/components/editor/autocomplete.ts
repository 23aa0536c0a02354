import {
  acceptCompletion,
  autocompletion,
  closeCompletion,
  completionStatus,
  currentCompletions,
  moveCompletionSelection,
  selectedCompletion,
  setSelectedCompletion,
  startCompletion,
  type CompletionSource,
} from '@codemirror/autocomplete';
import { Prec, type Extension } from '@codemirror/state';
import { keymap, ViewPlugin, type Command } from '@codemirror/view';

/**
 * Autocompletion from `source`. When the list opens while typing, Tab accepts the first option and Enter
 * still inserts a newline. When it's opened with Ctrl+Space, the first option is selected, so Enter accepts
 * it too.
 */
export const autocomplete = (source: CompletionSource): Extension => [
  // Takes precedence over the completion list's own key bindings.
  Prec.highest(
    keymap.of([
      { key: 'Tab', run: acceptFirst },
      { key: 'Ctrl-Space', run: startExplicitCompletion },
      { key: 'Escape', run: cancelPending },
    ]),
  ),
  // Nothing is preselected, so the usual delay against accidental acceptance isn't needed.
  autocompletion({ override: [source], selectOnOpen: false, interactionDelay: 0, icons: false }),
  selectWhenExplicit,
];

const acceptFirst: Command = (view) => {
  if (completionStatus(view.state) !== 'active') return false;
  if (!selectedCompletion(view.state)) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
};

/**
 * Cancels a pending completion but lets Escape propagate: with no list visible, the reader means to leave the
 * editor.
 */
const cancelPending: Command = (view) => {
  if (completionStatus(view.state) === 'pending') closeCompletion(view);
  return false;
};

/** After Ctrl+Space, keeps an option selected until the list closes, even if its contents change. */
const selectWhenExplicit = ViewPlugin.define((view) => {
  let isExplicit = false;
  return {
    ask: () => (isExplicit = true),
    update({ state }) {
      if (completionStatus(state) === null) isExplicit = false;
      if (!isExplicit || selectedCompletion(state) || currentCompletions(state).length === 0) return;
      // A view must not be changed during its own update.
      queueMicrotask(() => view.dispatch({ effects: setSelectedCompletion(0) }));
    },
  };
});

const startExplicitCompletion: Command = (view) => {
  view.plugin(selectWhenExplicit)?.ask();
  return startCompletion(view);
};
