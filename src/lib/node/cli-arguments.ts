import { parseArgs, type ParseArgsConfig } from 'node:util';
import { formatColumns } from '../text/word-wrap.ts';

type Option = NonNullable<ParseArgsConfig['options']>[string];

export type CliOptions = Readonly<
  Record<
    string,
    Option & {
      readonly about: string;
      /** A placeholder for its value, such as `number`. */ readonly placeholder?: string;
      /** Matches its value, unless that's a whole number. See scripts/npm-options.ts. */
      readonly pattern?: RegExp;
    }
  >
>;

export interface CliCommand<Declared extends CliOptions = CliOptions> {
  /** Example invocations, each with a description. */
  readonly usage: readonly (readonly [line: string, about: string])[];
  readonly options: Declared;
}

/**
 * Parses command-line arguments.
 *
 * @param args by default, those of the process
 * @throws Error that names a missing value, or an unknown option and the valid ones
 */
export function parseCliArguments<const Declared extends CliOptions>(
  { options }: CliCommand<Declared>,
  args: readonly string[] = process.argv.slice(2),
) {
  try {
    return parseArgs({ args: [...args], allowPositionals: true, options });
  } catch (error) {
    const [what = ''] = (error as Error).message.split(/\.\s/);
    const [, missingValue] = /^Option '(?:-\w, )?--([\w-]+).*(?:missing|ambiguous)$/.exec(what) ?? [];
    if (missingValue !== undefined)
      throw new Error(
        `--${missingValue} needs a value. For example: --${missingValue} ${options[missingValue]!.placeholder}`,
        {
          cause: error,
        },
      );
    const known = Object.keys(options).map((name) => `--${name}`);
    throw new Error(`${what}. The options are: ${[...known, '--help'].join(', ')}.`, { cause: error });
  }
}

/** Formats the text for `--help`. */
export const formatHelp = ({ usage, options }: CliCommand, columns: number): string =>
  formatColumns(
    [
      ...usage,
      ['', ''],
      ...Object.entries(options).map(
        ([name, { placeholder, about }]) =>
          [`  --${name}${placeholder ? ` ${placeholder}` : ''}`, about] as const,
      ),
      ['  --help', 'shows this help'],
    ],
    columns,
  );
