import { parseArgs, type ParseArgsConfig } from 'node:util';
import { inColumns } from '../text/word-wrap.ts';

type Option = NonNullable<ParseArgsConfig['options']>[string];

export type Options = Readonly<
  Record<
    string,
    Option & { readonly about: string; /** What it takes, as `number`. */ readonly takes?: string }
  >
>;

export interface Command<Known extends Options = Options> {
  /** Ways to write it, and what each does. */
  readonly usage: readonly (readonly [line: string, about: string])[];
  readonly options: Known;
}

/**
 * Reads the command line.
 *
 * @param words by default, what follows the script
 * @throws Error with a sentence that names the unknown option and lists all that there are
 */
export function readArguments<const Known extends Options>(
  { options }: Command<Known>,
  words: readonly string[] = process.argv.slice(2),
) {
  try {
    return parseArgs({ args: [...words], allowPositionals: true, options });
  } catch (error) {
    const [what = ''] = (error as Error).message.split(/\.\s/);
    const [, lacking] = /^Option '--([\w-]+).*(?:missing|ambiguous)$/.exec(what) ?? [];
    if (lacking !== undefined)
      throw new Error(`--${lacking} needs a value. For example: --${lacking} ${options[lacking]!.takes}`, {
        cause: error,
      });
    const known = Object.keys(options).map((name) => `--${name}`);
    throw new Error(`${what}. The options are: ${[...known, '--help'].join(', ')}.`, { cause: error });
  }
}

/** What `--help` prints. */
export const helpOf = ({ usage, options }: Command, columns: number): string =>
  inColumns(
    [
      ...usage,
      ['', ''],
      ...Object.entries(options).map(
        ([name, { takes, about }]) => [`  --${name}${takes ? ` ${takes}` : ''}`, about] as const,
      ),
      ['  --help', 'shows this help'],
    ],
    columns,
  );
