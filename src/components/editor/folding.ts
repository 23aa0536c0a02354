import {
  codeFolding,
  foldedRanges,
  foldEffect,
  foldKeymap,
  foldState,
  unfoldEffect,
} from '@codemirror/language';
import type { EditorState, Extension, StateEffect, Text } from '@codemirror/state';
import { Decoration, EditorView, keymap, ViewPlugin, WidgetType } from '@codemirror/view';
import { foldLabel, type FoldedRange, type InitialFoldFinder } from './foldPlaceholder.ts';
import { isExternalChange } from './replaceText.ts';

/**
 * Folds part of the text, and selects the first blank to fill in, so that typing replaces it. The fold is
 * recomputed when the text is replaced externally.
 */
export const initialFoldExtension = (folds: InitialFoldFinder): Extension => [
  codeFolding({
    preparePlaceholder: ({ doc }, { from, to }) => ({
      from: doc.lineAt(from).number,
      to: doc.lineAt(to).number,
    }),
    placeholderDOM,
  }),
  // Fold before the first render: if an offscreen editor folds lines later, it doesn't render the lines that
  // move up.
  foldState.init(({ doc }) => {
    const folded = folds(doc.toString());
    return folded
      ? Decoration.set(
          Decoration.replace({ widget: new Placeholder(folded) }).range(...offsetsOf(doc, folded)),
        )
      : Decoration.none;
  }),
  keymap.of(foldKeymap),
  theme,
  ViewPlugin.define((view) => {
    queueMicrotask(() => {
      const unfinished = /unfinished\(.*\);|^# To do: .*$/m.exec(view.state.doc.toString());
      if (!unfinished) return;
      const { index } = unfinished;
      view.dispatch({ selection: { anchor: index, head: index + unfinished[0].length } });
    });
    return {
      update({ docChanged, transactions }) {
        // A view must not be changed during its own update.
        if (docChanged && transactions.some(isExternalChange))
          queueMicrotask(() => view.dispatch({ effects: refoldEffects(view, folds) }));
      },
    };
  }),
];

const offsetsOf = (doc: Text, { from, to }: FoldedRange) => [doc.line(from).from, doc.line(to).to] as const;

function refoldEffects({ state }: EditorView, folds: InitialFoldFinder): StateEffect<unknown>[] {
  const effects = unfoldEffects(state);
  const folded = folds(state.doc.toString());
  if (folded) {
    const [from, to] = offsetsOf(state.doc, folded);
    effects.push(foldEffect.of({ from, to }));
  }
  return effects;
}

function unfoldEffects(state: EditorState): StateEffect<unknown>[] {
  const effects: StateEffect<unknown>[] = [];
  foldedRanges(state).between(0, state.doc.length, (from, to) => {
    effects.push(unfoldEffect.of({ from, to }));
  });
  return effects;
}

class Placeholder extends WidgetType {
  readonly folded: FoldedRange;
  constructor(folded: FoldedRange) {
    super();
    this.folded = folded;
  }
  override eq({ folded }: Placeholder) {
    return foldLabel(folded) === foldLabel(this.folded);
  }
  toDOM(view: EditorView) {
    return placeholderDOM(view, () => view.dispatch({ effects: unfoldEffects(view.state) }), this.folded);
  }
}

function placeholderDOM(
  _view: EditorView,
  onClick: (event: Event) => void,
  folded: FoldedRange,
): HTMLElement {
  const placeholder = document.createElement('span');
  placeholder.className = 'cm-folded';
  placeholder.textContent = foldLabel(folded);
  placeholder.title = 'Show these lines';
  placeholder.onclick = onClick;
  return placeholder;
}

const theme = EditorView.theme({
  '.cm-folded': { color: 'var(--ls-ink-soft)', cursor: 'pointer' },
  '.cm-folded:hover': { color: 'var(--ls-accent)' },
});
