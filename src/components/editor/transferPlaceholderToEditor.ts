import type { EditorView } from '@codemirror/view';
import { readCaretOffsets, readEditableText } from './code/editablePlaceholder.ts';
import { minimalChange } from './minimalChange.ts';

/** Transfers the text, caret, focus and scroll position from the static placeholder to the editor. */
export function transferPlaceholderToEditor(view: EditorView, code: HTMLElement): void {
  const before = view.state.doc.toString();
  const text = readEditableText(code, before);
  if (text !== before) view.dispatch({ changes: minimalChange(before, text), userEvent: 'input' });
  const caret = readCaretOffsets(code);
  if (caret) {
    const clamp = (offset: number) => Math.min(offset, view.state.doc.length);
    view.dispatch({ selection: { anchor: clamp(caret.anchor), head: clamp(caret.head) } });
    view.focus();
  }
  const { scrollTop, scrollLeft } = code.parentElement!;
  view.scrollDOM.scrollTo(scrollLeft, scrollTop);
}
