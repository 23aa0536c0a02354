import { stripVTControlCharacters } from 'node:util';

/**
 * Stack frames in libraries and runtimes (with the source lines that Python prints), and an error's undefined
 * fields.
 */
const libraryFrames =
  /^\s+(\w+: undefined,?\n|File ".*(site-packages|dist-packages|\/lib\/python).*\n( {4}.*\n)*|at .*(node_modules|node:).*\n|at (java|javax|jakarta|jdk|sun|org\.(apache|springframework|postgresql|hibernate|eclipse)|com\.(sun|zaxxer|mysql))\..*\n)/gm;

/** Timestamps and random IDs, which are ignored when lines are compared. */
const variableParts = /\b[\da-f]{8}-[\da-f-]{27}\b|\d+([-:/.,]\d+)+|\d{9,}/g;

const linesPerEnd = 15;

/**
 * Shortens a service's log: removes library frames and duplicate lines, and keeps the first and last 15
 * lines.
 */
export function condenseLog(log: string): readonly string[] {
  const seen = new Set<string>();
  const lines = stripVTControlCharacters(`${log}\n`)
    .replaceAll(libraryFrames, '')
    .split('\n')
    .filter((line) => {
      const text = line.replaceAll(variableParts, '').trimEnd();
      return text !== '' && !seen.has(text) && seen.add(text);
    });
  const omitted = lines.length - 2 * linesPerEnd;
  return omitted > 0
    ? [...lines.slice(0, linesPerEnd), `… ${omitted} more lines …`, ...lines.slice(-linesPerEnd)]
    : lines;
}
