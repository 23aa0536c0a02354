import { Transaction, type EditorState, type Extension, type StateEffect } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import { carryOver, difference } from './minimalChange.ts';
import { beforeWord, whenComposed } from './composing.ts';
import { isFromOutside, replacement } from './replaceText.ts';

interface PutAside {
  readonly state: EditorState;
  readonly scroll: StateEffect<unknown>;
}

/** A replacement that is waiting for an IME composition to end. */
interface Waiting {
  readonly text: string;
  /** The editor's text before the composition, and the text that `onChange` last reported. */
  readonly before: string;
  readonly reported: string;
}

export interface OpenFiles {
  readonly extension: Extension;
  /** Attaches to the editor and its initial file, once Sandpack has set it up. */
  begin(view: EditorView, path: string): void;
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
export function openFiles(onChange: (path: string, text: string) => void): OpenFiles {
  let view: EditorView;
  let shown: string;
  /** The state as Sandpack has set it up, before any change. */
  let blank: EditorState;
  const aside = new Map<string, PutAside>();
  let waiting: Waiting | undefined;
  /**
   * True from switching files until the next focus, on which the browser would move the cursor to the top.
   */
  let back = false;

  function putIn(): void {
    if (!waiting) return;
    const { text, before, reported } = waiting;
    waiting = undefined;
    const typed = view.state.doc.toString();
    const merged = carryOver(knowsTheWord(before, reported, text) ? reported : before, typed, text);
    view.dispatch(replacement(view.state, merged));
    if (merged !== text) onChange(shown, merged);
  }

  return {
    extension: [
      beforeWord,
      // Listen to CodeMirror directly, because Sandpack's state lags two renders behind.
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (docChanged && !waiting && !transactions.every(isFromOutside))
          onChange(shown, state.doc.toString());
      }),
      EditorView.domEventHandlers({
        pointerdown: () => void (back = false),
        focus(_event, view) {
          if (back) view.focus();
          back = false;
        },
      }),
    ],

    begin(begun, path) {
      view = begun;
      shown = path;
      blank = begun.state;
    },

    show(path, text) {
      if (path === shown) return;
      putIn();
      aside.set(shown, { state: view.state, scroll: view.scrollSnapshot() });
      shown = path;
      const before = aside.get(path);
      view.setState(before?.state ?? fresh(blank, text));
      if (before) view.dispatch({ effects: before.scroll });
      back = true;
    },

    replace(path, text) {
      if (path !== shown) {
        const kept = aside.get(path);
        if (kept) aside.set(path, { ...kept, state: replacement(kept.state, text).state });
      } else if (waiting) waiting = { ...waiting, text };
      else if (!view.composing) view.dispatch(replacement(view.state, text));
      else {
        const before = view.state.field(beforeWord).toString();
        waiting = { text, before, reported: view.state.doc.toString() };
        whenComposed(view, putIn);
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
function knowsTheWord(before: string, reported: string, text: string): boolean {
  const word = difference(before, reported);
  const other = difference(reported, text);
  return other.to <= word.from || other.from >= word.from + word.insert.length;
}
