import { minimalChange, mapOffsetThroughChange } from '../minimalChange.ts';

/**
 * Helpers for the server-rendered `contenteditable` code, in which the reader can type before any script has
 * loaded. Each of its lines ends in a newline, and the last one isn't part of the text.
 */
export interface Caret {
  readonly anchor: number;
  readonly head: number;
}

function textIn(node: Node): string {
  const walker = document.createTreeWalker(node, NodeFilter.SHOW_TEXT | NodeFilter.SHOW_ELEMENT);
  let text = '';
  while (walker.nextNode()) {
    const { currentNode } = walker;
    if (currentNode instanceof Text) text += currentNode.data;
    else if (currentNode.nodeName === 'BR') text += '\n';
  }
  return text;
}

/**
 * Reads the element's current text.
 *
 * @param original the result ends in a newline if this text does
 */
export const readEditableText = (code: HTMLElement, original: string): string =>
  textIn(code).replace(/\n$/, '') + (original.endsWith('\n') ? '\n' : '');

/** The caret, if it is in this code. */
export function readCaretOffsets(code: HTMLElement): Caret | undefined {
  const selection = getSelection();
  if (document.activeElement !== code || !selection?.anchorNode || !selection.focusNode) return undefined;
  const offset = (node: Node, at: number) => {
    const before = document.createRange();
    before.setStart(code, 0);
    before.setEnd(node, at);
    return textIn(before.cloneContents()).length;
  };
  return {
    anchor: offset(selection.anchorNode, selection.anchorOffset),
    head: offset(selection.focusNode, selection.focusOffset),
  };
}

/** Calls `draw` to replace the element's content, and restores the caret next to the same text. */
export function redrawKeepingCaret(code: HTMLElement, draw: () => void): void {
  const caret = readCaretOffsets(code);
  const before = textIn(code);
  draw();
  if (!caret) return;
  const change = minimalChange(before, textIn(code));
  const positionAt = (offset: number) => domPositionOf(code, mapOffsetThroughChange(offset, change));
  getSelection()?.setBaseAndExtent(...positionAt(caret.anchor), ...positionAt(caret.head));
}

function domPositionOf(code: HTMLElement, offset: number): [Node, number] {
  const walker = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
  let left = offset;
  while (walker.nextNode()) {
    const { length } = walker.currentNode as Text;
    if (left < length) return [walker.currentNode, left];
    left -= length;
  }
  return [code, code.childNodes.length];
}

/** Scrolls to these 1-based lines, unless they're in view. If they fit, it leaves room for a comment above them. */
export function scrollToLines(code: HTMLElement, from: number, to: number): void {
  const lines = code.querySelectorAll('.line');
  const [first, last] = [from, to].map((line) => lines[line - 1]?.getBoundingClientRect());
  const scroller = code.parentElement!;
  const { top, bottom, height } = scroller.getBoundingClientRect();
  const margin = 44;
  if (!first || !last || (first.top >= top && last.bottom + margin <= bottom)) return;
  const spare = height - (last.bottom - first.top) - margin;
  scroller.scrollTop += first.top - top - Math.max(margin / 2, Math.min(height / 4, spare));
}

const composing = 'data-composing';

/**
 * True during an IME composition. Replacing the content then would make the keyboard insert the word twice.
 */
export const isComposing = (code: HTMLElement) => code.hasAttribute(composing);

export const compositionHandlers = {
  onCompositionStart: ({ currentTarget }: { currentTarget: HTMLElement }) =>
    currentTarget.setAttribute(composing, ''),
  // The composition may have started before hydration.
  onCompositionUpdate: ({ currentTarget }: { currentTarget: HTMLElement }) =>
    currentTarget.setAttribute(composing, ''),
  onCompositionEnd: ({ currentTarget }: { currentTarget: HTMLElement }) =>
    currentTarget.removeAttribute(composing),
};
