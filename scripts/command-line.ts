import { once } from 'node:events';
import { closeSync, mkdirSync, openSync, statSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { createInterface } from 'node:readline/promises';
import { helpOf, type Command } from '../src/lib/node/arguments.ts';
import { refusalInWords } from '../src/lib/node/fs-error.ts';
import { columns, warn } from '../src/lib/node/terminal.ts';
import { readText } from '../src/lib/node/read-text.ts';

/** Answers `--help`, or reads the rest of the command line. An error that `read` throws says what to write instead. */
export function commandLine<Read>(command: Command, read: () => Read): Read {
  if (process.argv.some((word) => word === '--help' || word === '-h')) {
    console.log(helpOf(command, columns()));
    process.exit(0);
  }
  try {
    return read();
  } catch (error) {
    refuse(refusalInWords(error) ?? (error as Error).message);
  }
}

/** Ends the process with a sentence that says what is wrong with the command or with a file of the learner. */
export function refuse(problem: string): never {
  warn(problem);
  process.exit(2);
}

/** Where a file is that the learner has named. npm runs a script at the root, and says in INIT_CWD where it was called. */
export const here = (file: string): string => resolve(process.env['INIT_CWD'] ?? '.', file);

/**
 * The path of a JSON file that is to be written. Ends the process if that is impossible, or if another kind of file is in
 * its place, such as an answer.
 *
 * @param first the name of the first field in such a file
 */
export function placeFor(file: string, first: string): string {
  const path = here(file);
  mkdirSync(dirname(path), { recursive: true });
  closeSync(openSync(path, 'a'));
  const before = statSync(path).isFile() ? readText(path) : '';
  if (before !== '' && !before.startsWith(`{\n  "${first}"`))
    refuse(`${file} already exists with different contents. Choose another name.`);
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

process.on('uncaughtException', (error: NodeJS.ErrnoException) => {
  // The reader of a pipe, such as `head`, has seen enough.
  if (error.code === 'EPIPE') process.exit();
  const refusal = refusalInWords(error);
  if (refusal !== undefined) refuse(refusal);
  console.error(error);
  process.exit(1);
});
