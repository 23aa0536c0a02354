/**
 * The state machine that the lab replicates: a log of texts. Its parts are full lists of a fixed length and a shorter
 * last one, so a new text copies little, however long the log is.
 */
export interface TextLog {
  readonly full: readonly (readonly string[])[];
  readonly last: readonly string[];
}

const partLength = 256;

/** The output is the position of the text. The first one has position 1. */
export const textLogMachine = {
  initial: { full: [], last: [] } as TextLog,
  apply({ full, last }: TextLog, text: string): { readonly state: TextLog; readonly output: number } {
    const longer = [...last, text];
    const state = longer.length < partLength ? { full, last: longer } : { full: [...full, longer], last: [] };
    return { state, output: lengthOf(state) };
  },
};

export const lengthOf = ({ full, last }: TextLog): number => full.length * partLength + last.length;

/** The texts after a position. */
export function textsAfter({ full, last }: TextLog, position: number): readonly string[] {
  const part = Math.floor(position / partLength);
  if (part === full.length) return last.slice(position - part * partLength);
  return [...full.slice(part), last].flat().slice(position - part * partLength);
}
