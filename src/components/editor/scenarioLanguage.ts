import { LanguageSupport, StreamLanguage } from '@codemirror/language';
import type { CustomLanguage } from '@codesandbox/sandpack-react';
import { tokenizeScenarioLine, type ScenarioTokenKind } from './code/scenarioTokens.ts';

/** CodeMirror's name for each token type. */
const names: Readonly<Record<ScenarioTokenKind, string>> = {
  comment: 'comment',
  keyword: 'keyword',
  number: 'number',
  property: 'propertyName',
  punctuation: 'punctuation',
};

/** Syntax highlighting for scenarios in the editor, matching `highlight` for static code. */
export const scenarioLanguage: CustomLanguage = {
  name: 'scenario',
  extensions: ['scenario'],
  language: new LanguageSupport(
    StreamLanguage.define({
      languageData: { commentTokens: { line: '#' } },
      token(line) {
        const next = tokenizeScenarioLine(line.string).find(({ to }) => to > line.pos);
        if (next?.from === line.pos) {
          line.pos = next.to;
          return names[next.kind];
        }
        line.pos = next?.from ?? line.string.length;
        return null;
      },
    }),
  ),
};
