import type { Extension } from '@codemirror/state';
import { typeCompletion } from './typeCompletion.ts';
import { goToDefinition } from './goToDefinition.ts';
import { popups } from './popups.ts';
import { typeProblems } from './typeProblems.ts';
import { typeTips } from './typeTips.ts';
import type { LanguageContext } from './languageContext.ts';

/** All of the editor's TypeScript features. typesOnDemand.ts loads this as a separate chunk. */
export const typescriptSupport = (context: LanguageContext): Extension => [
  popups,
  typeProblems(context),
  typeTips(context),
  typeCompletion(context),
  goToDefinition(context),
];
