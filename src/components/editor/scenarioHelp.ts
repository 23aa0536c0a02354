import type { CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import type { Diagnostic } from '@codemirror/lint';
import type { Extension, Text } from '@codemirror/state';
import { commandExamples } from '../../sim/scenario/commands.ts';
import { problemsIn } from '../../features/cluster-lab/hunt.ts';
import { beginOfCommand } from './code/scenarioWords.ts';
import { offers } from './autocomplete.ts';
import { popups } from './popups.ts';
import { foundIn, problems, wholeLine } from './diagnostics.ts';
import type { TypesContext } from './typesContext.ts';

/** Diagnostics and completion for a bug hunt's scenario. typesOnDemand.ts loads this as a separate chunk. */
export const scenarioHelp = (context: TypesContext): Extension => [
  popups,
  problems({
    noun: 'problem',
    find: async ({ state: { doc } }) => [...problemsOf(doc, context), ...foundIn(context, doc)],
  }),
  offers(commandsFor),
];

const problemsOf = (doc: Text, { path }: TypesContext): readonly Diagnostic[] =>
  problemsIn(path.replace(/^\/|\.scenario$/g, ''), doc.toString()).map(({ line, sentence }) => ({
    ...wholeLine(doc, line),
    severity: 'error',
    message: sentence,
  }));

/** Completes the command after a line's time, with an example of each command. */
function commandsFor({ state, pos, explicit }: CompletionContext): CompletionResult | null {
  const { from, text } = state.doc.lineAt(pos);
  const begin = from + beginOfCommand(text);
  if (pos < begin || /^\s*#/.test(text) || (pos === begin && !explicit)) return null;
  return { from: begin, options: commandExamples.map((label) => ({ label })) };
}
