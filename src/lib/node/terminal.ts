import { wrap } from '../text/word-wrap.ts';

/** How many columns the terminal has now. A pipe gets lines for a usual one. */
export const columns = (): number => process.stdout.columns || 80;

/**
 * Shows what a command is doing now, on one line of the terminal that the next message replaces. Prints nothing into
 * a pipe.
 */
export function printStatus(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text.slice(0, process.stderr.columns - 1)}`);
}

/** Prints lines that stay. */
export function printLine(text: string): void {
  printStatus('');
  console.log(wrap(text, columns()));
}

/** Prints a sentence about something that is wrong. */
export function warn(text: string): void {
  printStatus('');
  console.error(wrap(text, columns()));
}

/** Makes a link of a word, if the terminal can. Others would print the word alone, and the address would be lost. */
export const link = (text: string, address: string): string | undefined =>
  showsLinks(process.env) && process.stdout.isTTY && address.length < 2_000
    ? `\u001b]8;;${address}\u0007${text}\u001b]8;;\u0007`
    : undefined;

function showsLinks(env: NodeJS.ProcessEnv): boolean {
  if (env['TMUX'] || env['STY']) return false;
  return Boolean(
    Number(env['VTE_VERSION']) >= 5000 ||
    env['WT_SESSION'] ||
    env['KITTY_WINDOW_ID'] ||
    ['iTerm.app', 'WezTerm', 'vscode', 'ghostty'].includes(env['TERM_PROGRAM'] ?? ''),
  );
}
