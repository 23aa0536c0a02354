import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import {
  formatHelp,
  parseCliArguments,
  type CliCommand,
  type CliOptions,
} from '../src/lib/node/cli-arguments.ts';
import { ContentError } from '../src/lib/node/content-error.ts';
import { describeFsError } from '../src/lib/node/fs-error.ts';
import { terminalWidth, printWarning } from '../src/lib/node/terminal.ts';
import { readText } from '../src/lib/node/read-text.ts';
import { restoreNpmOptions, type RestorableOption } from './npm-options.ts';

/**
 * Prints the help and exits for `--help`. Otherwise returns the result of `parse`. If that throws, prints the
 * error's message and exits with code 2.
 */
export function parseCommandLine<Parsed>(command: CliCommand, parse: () => Parsed): Parsed {
  if (process.argv.some((arg) => arg === '--help' || arg === '-h')) {
    console.log(formatHelp(command, terminalWidth()));
    process.exit(0);
  }
  restoreProcessOptions(command.options);
  try {
    return parse();
  } catch (error) {
    exitWithUsageError(describeFsError(error) ?? (error as Error).message);
  }
}

/** `parseCommandLine` for a command that takes nothing but options. */
export const parseOptions = <const Declared extends CliOptions>(command: CliCommand<Declared>) =>
  parseCommandLine(command, () => {
    const { values, positionals } = parseCliArguments(command);
    if (positionals.length > 0)
      throw new Error(`Unexpected argument “${positionals[0]}”. Run: ${command.usage[0]![0]}`);
    return values;
  });

/** Puts the options that npm took for itself back into `process.argv`, or exits with advice if it can't. */
export function restoreProcessOptions(options: Readonly<Record<string, RestorableOption>>): void {
  try {
    process.argv.push(...restoreNpmOptions(options, process.argv.splice(2)));
  } catch (error) {
    exitWithUsageError((error as Error).message);
  }
}

/** Reports a mistake in the command or in one of the user's files, and exits with code 2. */
export function exitWithUsageError(problem: string): never {
  printWarning(problem);
  process.exit(2);
}

/**
 * Resolves a path from the command line. npm runs scripts in the repository root, and puts the caller's
 * directory in INIT_CWD.
 */
export const resolveUserPath = (file: string): string => resolve(process.env['INIT_CWD'] ?? '.', file);

/**
 * Resolves the path of a JSON output file, and creates it if necessary. Exits if it isn't writable, or if
 * writing would overwrite a different kind of file, such as a solution.
 *
 * @param firstField the name of the first JSON field, which identifies an earlier output of the same kind
 */
export function prepareOutputFile(file: string, firstField: string): string {
  const path = resolveUserPath(file);
  mkdirSync(dirname(path), { recursive: true });
  closeSync(openSync(path, 'a'));
  const before = statSync(path).isFile() ? readText(path) : '';
  if (before !== '' && !before.startsWith(`{\n  "${firstField}"`))
    exitWithUsageError(`${file} already exists with different contents. Choose another name.`);
  return path;
}

/** Asks a yes-or-no question in the terminal. Anything but yes, including Ctrl+C and Ctrl+D, counts as no. */
export async function confirm(question: string): Promise<boolean> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  const reply = await Promise.race([
    terminal.question(`${question} (y/n) `).catch(() => 'n'),
    once(terminal, 'close').then(() => 'n'),
  ]);
  terminal.close();
  return /^y(es)?$/i.test(reply.trim());
}

// A reader such as `head` can close the output early. The command still finishes, so that its exit code is right.
for (const output of [process.stdout, process.stderr])
  output.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error;
  });

process.on('uncaughtException', (error: NodeJS.ErrnoException) => {
  const message = error instanceof ContentError ? error.message : describeFsError(error);
  if (message !== undefined) exitWithUsageError(message);
  console.error(error);
  process.exit(1);
});
