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
export const offers = (source: CompletionSource): Extension => [
  // Takes precedence over the completion list's own key bindings.
  Prec.highest(
    keymap.of([
      { key: 'Tab', run: takeFirst },
      { key: 'Ctrl-Space', run: ask },
      { key: 'Escape', run: callOff },
    ]),
  ),
  // Nothing is preselected, so the usual delay against accidental acceptance isn't needed.
  autocompletion({ override: [source], selectOnOpen: false, interactionDelay: 0, icons: false }),
  selectWhenAsked,
];

const takeFirst: Command = (view) => {
  if (completionStatus(view.state) !== 'active') return false;
  if (!selectedCompletion(view.state)) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
};

/**
 * Cancels a pending completion but lets Escape propagate: with no list visible, the reader means to leave the
 * editor.
 */
const callOff: Command = (view) => {
  if (completionStatus(view.state) === 'pending') closeCompletion(view);
  return false;
};

/** After Ctrl+Space, keeps an option selected until the list closes, even if its contents change. */
const selectWhenAsked = ViewPlugin.define((view) => {
  let asked = false;
  return {
    ask: () => (asked = true),
    update({ state }) {
      if (completionStatus(state) === null) asked = false;
      if (!asked || selectedCompletion(state) || currentCompletions(state).length === 0) return;
      // A view must not be changed during its own update.
      queueMicrotask(() => view.dispatch({ effects: setSelectedCompletion(0) }));
    },
  };
});

const ask: Command = (view) => {
  view.plugin(selectWhenAsked)?.ask();
  return startCompletion(view);
};
