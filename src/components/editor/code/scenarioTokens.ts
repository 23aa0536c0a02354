/** The token types of the scenario language, named as in Prism. */
export type ScenarioTokenKind = 'comment' | 'keyword' | 'number' | 'property' | 'punctuation';

export interface ScenarioToken {
  readonly kind: ScenarioTokenKind;
  readonly from: number;
  readonly to: number;
}

export const isScenarioFile = (file: string): boolean => file.endsWith('.scenario');

/** The time at which a line happens: `at 120ms `, or `at 120ms after event 57 `. */
const timePrefix = /^\s*(?:(?:at|after)\s+\S+\s+(?:after\s+event\s+\d+\s+)?)?/;

/** The offset at which a line's command starts, after its time. */
export const commandStartInLine = (line: string): number => timePrefix.exec(line)![0].length;

/** Splits a line into the tokens that are highlighted. Other text is skipped. */
export function tokenizeScenarioLine(line: string): readonly ScenarioToken[] {
  if (line.trimStart().startsWith('#')) return [{ kind: 'comment', from: 0, to: line.length }];
  const command = commandStartInLine(line);
  return [...line.matchAll(/[a-z]\w*(?:-\w+)*|\d[\w.%]*|<?->|\|/gi)].flatMap(({ 0: word, index }) => {
    const kind = kindOf(word, index <= command);
    return kind ? [{ kind, from: index, to: index + word.length }] : [];
  });
}

function kindOf(word: string, isCommand: boolean): ScenarioTokenKind | undefined {
  if (/^\d/.test(word)) return 'number';
  if (/^[^a-z]/i.test(word)) return 'punctuation';
  if (isCommand) return 'keyword';
  return /^[a-z]+\d+$/i.test(word) ? 'property' : undefined;
}

const nonCommandLine = /^\s*(?:#|$|(?:scenario|system|seed|nodes|until)\b)/;

/** Counts a scenario's commands: its lines other than comments, setup and `until`. */
export const countScenarioCommands = (text: string): number =>
  text.split('\n').filter((line) => !nonCommandLine.test(line)).length;
