import { stripVTControlCharacters } from 'node:util';

/** Frames of packages and of the platform, with the lines of code that Python prints below them, and empty fields of an error. */
const foreign =
  /^\s+(\w+: undefined,?\n|File ".*(site-packages|dist-packages|\/lib\/python).*\n( {4}.*\n)*|at .*(node_modules|node:).*\n|at (java|javax|jakarta|jdk|sun|org\.(apache|springframework|postgresql|hibernate|eclipse)|com\.(sun|zaxxer|mysql))\..*\n)/gm;

/** Times, dates and random ids, which differ in lines that say the same. */
const clock = /\b[\da-f]{8}-[\da-f-]{27}\b|\d+([-:/.,]\d+)+|\d{9,}/g;

const half = 15;

/** The lines of a log that lead to the code of the service, each of them once. */
export function ownLines(log: string): readonly string[] {
  const said = new Set<string>();
  const lines = stripVTControlCharacters(`${log}\n`)
    .replaceAll(foreign, '')
    .split('\n')
    .filter((line) => {
      const words = line.replaceAll(clock, '').trimEnd();
      return words !== '' && !said.has(words) && said.add(words);
    });
  const left = lines.length - 2 * half;
  return left > 0 ? [...lines.slice(0, half), `… ${left} more lines …`, ...lines.slice(-half)] : lines;
}
