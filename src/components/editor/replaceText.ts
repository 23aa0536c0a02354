import type { EditorState, Transaction } from '@codemirror/state';
import { difference } from './minimalChange.ts';

/** True for an edit that did not come from the keyboard, and must not be stored again. */
export const isFromOutside = (transaction: Transaction) => transaction.isUserEvent('replace');

/**
 * Replaces the text. Changes only what differs, so that the cursor keeps its place where possible. The name of the event
 * keeps it apart from what was typed a moment before, so that undo restores the old text.
 */
export const replacement = (state: EditorState, text: string): Transaction =>
  state.update({ changes: difference(state.doc.toString(), text), userEvent: 'replace' });
