import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { Diagnostic } from '@codemirror/lint';
import type { Extension, Text } from '@codemirror/state';
import { interventionSyntaxExamples } from '../../sim/scenario/parse-intervention.ts';
import { findHuntScenarioProblems } from '../../features/cluster-lab/bug-hunt-scenarios.ts';
import { commandStartInLine } from './code/scenarioTokens.ts';
import { autocomplete } from './autocomplete.ts';
import { popupExtensions } from './popups.ts';
import { failedTestDiagnostics, diagnosticsExtension, lineRangeWithoutIndent } from './diagnostics.ts';
import type { LanguageSupportContext } from './languageSupportContext.ts';

/**
 * Diagnostics and completion for a bug hunt's scenario. lazyLanguageSupport.ts loads this as a separate
 * chunk.
 */
export const scenarioSupport = (context: LanguageSupportContext): Extension => [
  popupExtensions,
  diagnosticsExtension({
    noun: 'problem',
    find: async ({ state: { doc } }) => [...problemsOf(doc, context), ...failedTestDiagnostics(context, doc)],
  }),
  autocomplete(commandsFor),
];

const problemsOf = (doc: Text, { path }: LanguageSupportContext): readonly Diagnostic[] =>
  findHuntScenarioProblems(path.replace(/^\/|\.scenario$/g, ''), doc.toString()).map(({ line, message }) => ({
    ...lineRangeWithoutIndent(doc, line),
    severity: 'error',
    message,
  }));

/** Completes the command after a line's time, with an example of each command. */
function commandsFor({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const { from, text } = state.doc.lineAt(pos);
  const begin = from + commandStartInLine(text);
  if (pos < begin || /^\s*#/.test(text) || (pos === begin && !explicit)) return null;
  return { from: begin, options: interventionSyntaxExamples.map((label) => ({ label })) };
}
