import type { Extension } from '@codemirror/state';
import { typeCompletion } from './typeCompletion.ts';
import { goToDefinition } from './goToDefinition.ts';
import { popupExtensions } from './popups.ts';
import { typeDiagnostics } from './typeDiagnostics.ts';
import { typeTooltips } from './typeTooltips.ts';
import type { LanguageSupportContext } from './languageSupportContext.ts';

/** All of the editor's TypeScript features. lazyLanguageSupport.ts loads this as a separate chunk. */
export const typescriptSupport = (context: LanguageSupportContext): Extension => [
  popupExtensions,
  typeDiagnostics(context),
  typeTooltips(context),
  typeCompletion(context),
  goToDefinition(context),
];
