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
 * Offers what may come next. While the reader types, Enter remains a new line, and Tab takes the first offer. When the
 * reader asks with Ctrl+Space, the first offer is selected, and Enter takes it too.
 */
export const offers = (source: CompletionSource): Extension => [
  // Takes precedence over the keys that the list adds: the first binding that acts on a key wins.
  Prec.highest(
    keymap.of([
      { key: 'Tab', run: takeFirst },
      { key: 'Ctrl-Space', run: ask },
      { key: 'Escape', run: callOff },
    ]),
  ),
  // Nothing is accepted by accident, so no key needs a delay before it may accept an offer.
  autocompletion({ override: [source], selectOnOpen: false, interactionDelay: 0, icons: false }),
  selectWhenAsked,
];

const takeFirst: Command = (view) => {
  if (completionStatus(view.state) !== 'active') return false;
  if (!selectedCompletion(view.state)) moveCompletionSelection(true)(view);
  return acceptCompletion(view);
};

/** While no list is visible, Escape does not cancel a pending one, because the reader wants to leave the editor. */
const callOff: Command = (view) => {
  if (completionStatus(view.state) === 'pending') closeCompletion(view);
  return false;
};

/** Keeps an option selected until the list closes, even if its contents change. */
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
