import { wordWrap } from '../text/word-wrap.ts';

/** The terminal's current width, or 80 for a pipe. */
export const terminalWidth = (): number => process.stdout.columns || 80;

/**
 * Shows what a command is doing now, on one line of the terminal that the next message replaces. Prints nothing into
 * a pipe.
 */
export function showStatusLine(text: string): void {
  if (process.stderr.isTTY) process.stderr.write(`\r\u001b[K${text.slice(0, process.stderr.columns - 1)}`);
}

/** Prints wrapped text to stdout, replacing the status line. */
export function printLine(text: string): void {
  showStatusLine('');
  console.log(wordWrap(text, terminalWidth()));
}

/** Prints wrapped text to stderr, replacing the status line. */
export function printWarning(text: string): void {
  showStatusLine('');
  console.error(wordWrap(text, terminalWidth()));
}

/**
 * Formats an OSC 8 hyperlink. Returns undefined if the terminal doesn't support them, because it would hide
 * the URL.
 */
export const terminalLink = (text: string, url: string): string | undefined =>
  showsLinks(process.env) && process.stdout.isTTY && url.length < 2_000
    ? `\u001b]8;;${url}\u0007${text}\u001b]8;;\u0007`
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
