import type { EditorState, Transaction } from '@codemirror/state';
import { minimalChange } from './minimalChange.ts';

/** True for a change that the user didn't type, which must not be saved again. */
export const isExternalChange = (transaction: Transaction) => transaction.isUserEvent('replace');

/**
 * A transaction that replaces the text with a minimal change, so that the cursor keeps its place where
 * possible. Its own event name keeps it from merging with recent typing in the undo history.
 */
export const replaceTextTransaction = (state: EditorState, text: string): Transaction =>
  state.update({ changes: minimalChange(state.doc.toString(), text), userEvent: 'replace' });
