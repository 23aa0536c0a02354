import type { EditorView } from '@codemirror/view';
import type { Answers } from '../../grading/typecheck/protocol.ts';
import type { Files } from '../../grading/sandbox/runner.ts';

/** The type checker's result for the files, or why there is none. */
export type TypesNow = { readonly problems: Answers['diagnose'] } | { readonly trouble: string };

/** Places in a text that are wrong, and why. They apply only to that text. */
export interface Found {
  readonly text: string;
  readonly places: readonly {
    readonly line: number;
    readonly message: string;
    /** A few words to stand after the line. */
    readonly note?: string | undefined;
  }[];
}

export interface Place {
  readonly path: string;
  readonly line: number;
  readonly column: number;
}

/** What the editor of one file shares with the type checker. */
export interface TypesContext {
  readonly path: string;
  /** The files of the example or exercise, as the code outside this editor knows them. */
  readonly files: () => Files;
  /** The problems found by the last check. */
  readonly found?: () => Found | undefined;
  readonly onTypes: (now: TypesNow) => void;
  /** Shows another file. */
  readonly onOpen: (place: Place) => void;
}

/** The files as they are now, including this editor's current text. */
export const filesNow = ({ path, files }: TypesContext, { state }: EditorView): Files => ({
  ...files(),
  [path]: state.doc.toString(),
});
