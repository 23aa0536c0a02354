import { formatList } from './format-list.ts';

/** The subject of a sentence, with the words that must agree with it. */
export interface Subject {
  /** `n1`, or `n1 and n2`. */
  readonly name: string;
  readonly it: 'it' | 'they';
  readonly its: 'its' | 'their';
  /** Conjugates a verb: `verb('votes')`, `verb('has', 'have')`. By default, the plural drops the final s. */
  readonly verb: (singular: string, plural?: string) => string;
}

export function subjectOf(names: readonly string[]): Subject {
  const name = formatList(names);
  return names.length > 1
    ? { name, it: 'they', its: 'their', verb: (singular, plural = singular.slice(0, -1)) => plural }
    : { name, it: 'it', its: 'its', verb: (singular) => singular };
}
