import type { Extension } from '@codemirror/state';
import { completion } from './completion.ts';
import { definitions } from './definitions.ts';
import { popups } from './popups.ts';
import { typeProblems } from './typeProblems.ts';
import { typeTips } from './typeTips.ts';
import type { TypesContext } from './typesContext.ts';

/** All of the editor's TypeScript features. typesOnDemand.ts loads this as a separate chunk. */
export const types = (context: TypesContext): Extension => [
  popups,
  typeProblems(context),
  typeTips(context),
  completion(context),
  definitions(context),
];
