import type { Diagnostic } from '@codemirror/lint';
import type { Extension, Text } from '@codemirror/state';
import { EditorView } from '@codemirror/view';
import type { TypeProblem } from '../../grading/verdict/type-problems.ts';
import { sharedLanguageClient } from '../../grading/typecheck/shared-language-client.ts';
import type { SourceFiles } from '../../grading/sandbox/runner-types.ts';
import { sameFiles } from '../../features/progress/same-files.ts';
import { failedTestDiagnostics, diagnosticsExtension } from './diagnostics.ts';
import { filesWithEditorText, type LanguageSupportContext } from './languageSupportContext.ts';
import { editEndsInWord } from './minimalChange.ts';

/** Underlines type errors, moves to them by key, and announces them. */
export function typeDiagnostics(context: LanguageSupportContext): Extension {
  const diagnose = sharedLanguageClient.latestOnly('diagnose');
  /**
   * The text that was checked last. While the editor shows another one, a missing underline may mean that it was not
   * checked yet.
   */
  let checkedDoc: Text | undefined;
  let failure: string | undefined;
  /** A check that runs during the linter's delay, so that its result is ready when the delay ends. */
  let early: { readonly files: SourceFiles; readonly result: ReturnType<typeof diagnose> } | undefined;

  const checkEarly = EditorView.updateListener.of(({ docChanged, startState, state, view }) => {
    if (!docChanged || editEndsInWord(startState.doc.toString(), state.doc.toString())) return;
    const files = filesWithEditorText(context, view);
    early = { files, result: diagnose({ files }) };
    early.result.catch(() => {}); // `find` reports the error, unless the text has changed again.
  });

  async function find(view: EditorView): Promise<readonly Diagnostic[]> {
    const { doc } = view.state;
    try {
      const files = filesWithEditorText(context, view);
      const result = early && sameFiles(early.files, files) ? early.result : diagnose({ files });
      early = undefined;
      const found = await result;
      if (!found || view.state.doc !== doc) return []; // the text has changed since
      checkedDoc = doc;
      failure = undefined;
      context.onTypes({ problems: found });
      return [
        ...found[context.path]!.map((problem) => diagnosticOf(problem, doc)),
        ...failedTestDiagnostics(context, doc),
      ];
    } catch (error) {
      failure = (error as Error).message;
      context.onTypes({ error: failure });
      return failedTestDiagnostics(context, doc);
    }
  }

  function unavailableReason(doc: Text): string | undefined {
    if (failure !== undefined) return `The types were not checked. ${failure}`;
    return checkedDoc === doc ? undefined : 'The types are still being checked.';
  }

  return [diagnosticsExtension({ noun: 'type error', find, unavailableReason }), checkEarly];
}

function diagnosticOf({ severity, message, ...place }: TypeProblem, doc: Text): Diagnostic {
  const at = (line: number, column: number) => {
    const { from, to } = doc.line(Math.min(line, doc.lines));
    return Math.min(from + column - 1, to);
  };
  return {
    from: at(place.line, place.column),
    to: at(place.endLine, place.endColumn),
    severity,
    markClass: 'cm-typeError',
    message,
    source: `TypeScript ${place.code}`,
  };
}
