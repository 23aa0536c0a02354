import type { EditorView } from '@codemirror/view';
import { caretIn, typedIn } from './code/typedEarly.ts';
import { difference } from './minimalChange.ts';

/** Transfers the text, caret, focus and scroll position from the static placeholder to the editor. */
export function takeOver(view: EditorView, code: HTMLElement): void {
  const before = view.state.doc.toString();
  const text = typedIn(code, before);
  if (text !== before) view.dispatch({ changes: difference(before, text), userEvent: 'input' });
  const caret = caretIn(code);
  if (caret) {
    const within = (offset: number) => Math.min(offset, view.state.doc.length);
    view.dispatch({ selection: { anchor: within(caret.anchor), head: within(caret.head) } });
    view.focus();
  }
  const { scrollTop, scrollLeft } = code.parentElement!;
  view.scrollDOM.scrollTo(scrollLeft, scrollTop);
}
