import { Transaction, type EditorState, type Extension, type StateEffect } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { threeWayMerge, minimalChange } from './minimalChange.ts';
import { docBeforeComposition, afterComposition } from './imeComposition.ts';
import { isExternalChange, replaceTextTransaction } from './replaceText.ts';

interface BackgroundFile {
  readonly state: EditorState;
  readonly scroll: StateEffect<unknown>;
}

/** A replacement that is waiting for an IME composition to end. */
interface PendingReplacement {
  readonly text: string;
  /** The editor's text before the composition, and the text that `onChange` last reported. */
  readonly before: string;
  readonly reported: string;
}

export interface EditorFileSwitcher {
  readonly extension: Extension;
  /** Attaches to the editor and its initial file, once Sandpack has set it up. */
  attach(view: EditorView, path: string): void;
  /** Shows another file, or the same one. @param text its content if it was never shown */
  show(path: string, text: string): void;
  /**
   * Replaces a file's text. If an IME composition is in progress there, it waits and keeps the composed text.
   */
  replace(path: string, text: string): void;
}

/**
 * The files of one editor. Each has its own EditorState, and so keeps its cursor, scroll position and undo history
 * while another file is shown.
 *
 * @param onChange called only for what the reader types
 */
export function createFileSwitcher(onChange: (path: string, text: string) => void): EditorFileSwitcher {
  let view: EditorView;
  let shown: string;
  /** The state as Sandpack has set it up, before any change. */
  let blank: EditorState;
  const backgroundFiles = new Map<string, BackgroundFile>();
  let pending: PendingReplacement | undefined;
  /**
   * True from switching files until the next focus, on which the browser would move the cursor to the top.
   */
  let mustRestoreCursor = false;

  function applyPending(): void {
    if (!pending) return;
    const { text, before, reported } = pending;
    pending = undefined;
    const typed = view.state.doc.toString();
    const merged = threeWayMerge(
      containsComposedText(before, reported, text) ? reported : before,
      typed,
      text,
    );
    view.dispatch(replaceTextTransaction(view.state, merged));
    if (merged !== text) onChange(shown, merged);
  }

  return {
    extension: [
      docBeforeComposition,
      // Listen to CodeMirror directly, because Sandpack's state lags two renders behind.
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (docChanged && !pending && !transactions.every(isExternalChange))
          onChange(shown, state.doc.toString());
      }),
      EditorView.domEventHandlers({
        pointerdown: () => void (mustRestoreCursor = false),
        focus(_event, view) {
          if (mustRestoreCursor) view.focus();
          mustRestoreCursor = false;
        },
      }),
    ],

    attach(editorView, path) {
      view = editorView;
      shown = path;
      blank = editorView.state;
    },

    show(path, text) {
      if (path === shown) return;
      applyPending();
      backgroundFiles.set(shown, { state: view.state, scroll: view.scrollSnapshot() });
      shown = path;
      const before = backgroundFiles.get(path);
      view.setState(before?.state ?? fresh(blank, text));
      if (before) view.dispatch({ effects: before.scroll });
      mustRestoreCursor = true;
    },

    replace(path, text) {
      if (path !== shown) {
        const saved = backgroundFiles.get(path);
        if (saved)
          backgroundFiles.set(path, { ...saved, state: replaceTextTransaction(saved.state, text).state });
      } else if (pending) pending = { ...pending, text };
      else if (!view.composing) view.dispatch(replaceTextTransaction(view.state, text));
      else {
        const before = view.state.field(docBeforeComposition).toString();
        pending = { text, before, reported: view.state.doc.toString() };
        afterComposition(view, applyPending);
      }
    },
  };
}

const fresh = (blank: EditorState, text: string): EditorState =>
  blank.update({
    changes: { from: 0, to: blank.doc.length, insert: text },
    selection: { anchor: 0 },
    annotations: Transaction.addToHistory.of(false),
  }).state;

/** Whether the replacement text already contains the partly composed word. */
function containsComposedText(before: string, reported: string, text: string): boolean {
  const word = minimalChange(before, reported);
  const other = minimalChange(reported, text);
  return other.to <= word.from || other.from >= word.from + word.insert.length;
}
