import type { EditorView } from '@codemirror/view';
import type { LanguageResponses } from '../../grading/typecheck/protocol.ts';
import type { SourceFiles } from '../../grading/sandbox/runner-types.ts';

/** The type checker's result for the files, or why there is none. */
export type TypecheckResult =
  | { readonly problems: LanguageResponses['diagnose'] }
  | { readonly error: string };

/** The lines that a check flagged, and the exact text that they apply to. */
export interface FailedTestLocations {
  readonly text: string;
  readonly locations: readonly { readonly line: number; readonly message: string }[];
}

export interface EditorLocation {
  readonly path: string;
  readonly line: number;
  readonly column: number;
}

/** What the editor's language features need from their parent component. */
export interface LanguageSupportContext {
  readonly path: string;
  /** The files of the example or exercise, as the parent component last saw them. */
  readonly files: () => SourceFiles;
  /** The problems found by the last check. */
  readonly found?: () => FailedTestLocations | undefined;
  readonly onTypes: (now: TypecheckResult) => void;
  /** Shows another file. */
  readonly onOpen: (location: EditorLocation) => void;
}

/** The files as they are now, including this editor's current text. */
export const filesWithEditorText = (
  { path, files }: LanguageSupportContext,
  { state }: EditorView,
): SourceFiles => ({
  ...files(),
  [path]: state.doc.toString(),
});
