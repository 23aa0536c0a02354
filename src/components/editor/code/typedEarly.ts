import { difference, moved } from '../minimalChange.ts';

/**
 * The reader can type in the server's code (`contenteditable`) before any script has loaded. These functions read its
 * current text. Its lines follow one another, each with its `\n`; the last `\n` is not part of the text.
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

/** @param like a text that ends in a new line if the result should, too */
export const typedIn = (code: HTMLElement, like: string): string =>
  textIn(code).replace(/\n$/, '') + (like.endsWith('\n') ? '\n' : '');

/** The caret, if it is in this code. */
export function caretIn(code: HTMLElement): Caret | undefined {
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

/** Draws the same text or another one, and puts the caret back beside the same words. */
export function redraw(code: HTMLElement, draw: () => void): void {
  const caret = caretIn(code);
  const before = textIn(code);
  draw();
  if (!caret) return;
  const change = difference(before, textIn(code));
  const place = (offset: number) => placeOf(code, moved(offset, change));
  getSelection()?.setBaseAndExtent(...place(caret.anchor), ...place(caret.head));
}

function placeOf(code: HTMLElement, offset: number): [Node, number] {
  const walker = document.createTreeWalker(code, NodeFilter.SHOW_TEXT);
  let left = offset;
  while (walker.nextNode()) {
    const { length } = walker.currentNode as Text;
    if (left < length) return [walker.currentNode, left];
    left -= length;
  }
  return [code, code.childNodes.length];
}

const composing = 'data-composing';

/** True while the reader is composing a word in it. Redrawing now would make the keyboard insert the word twice. */
export const isComposing = (code: HTMLElement) => code.hasAttribute(composing);

export const watchComposing = {
  onCompositionStart: ({ currentTarget }: { currentTarget: HTMLElement }) =>
    currentTarget.setAttribute(composing, ''),
  // The reader may have started the word before React was ready.
  onCompositionUpdate: ({ currentTarget }: { currentTarget: HTMLElement }) =>
    currentTarget.setAttribute(composing, ''),
  onCompositionEnd: ({ currentTarget }: { currentTarget: HTMLElement }) =>
    currentTarget.removeAttribute(composing),
};
