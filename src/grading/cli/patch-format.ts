import { existsSync } from 'node:fs';
import type { ExerciseId } from '../verdict/verdict.ts';
import { readText } from '../../lib/node/read-text.ts';

/** An answer that is described by its difference from the solution. */
export interface Changed {
  readonly name: string;
  /** The complete answer. */
  readonly text: string;
}

/**
 * Reads `## name`, a line `label: note` and the difference, for each answer in the file; none if there is no file.
 *
 * @throws Error that names the file, the answer, and the line that no longer matches the solution
 */
export function readDifferences(
  exercise: ExerciseId,
  root: string,
  file: string,
  label: string,
  solution: string,
): (Changed & { readonly note: string })[] {
  const path = `test/exercises/${exercise}/${file}`;
  if (!existsSync(`${root}/${path}`)) return [];
  return readText(`${root}/${path}`)
    .split(/^## /m)
    .filter((block) => block.trim() !== '')
    .map((block) => {
      const [name, second = '', ...lines] = block.trimEnd().split('\n');
      const refuse = (problem: string): never => {
        throw new Error(`${path}, ## ${name}: ${problem}`);
      };
      if (!second.startsWith(`${label}: `)) return refuse(`its second line must begin with “${label}: ”.`);
      const note = second.slice(label.length + 2);
      return { name: name!.trim(), note, text: applyDifference(solution, lines, refuse) };
    });
}

/**
 * Applies lines that begin with ` ` (unchanged), `-` (removed) or `+` (added); `@@` separates two places. There are
 * no line numbers, so the unchanged and removed lines must occur exactly once in the code. Comments, blank lines and
 * indentation are ignored, and comments between two removed lines are removed with them.
 */
export function applyDifference(
  text: string,
  difference: readonly string[],
  refuse: (problem: string) => never,
): string {
  const code = codeLines(text);
  const gone = new Set<number>();
  /** Line number → the lines to insert before it. */
  const added = new Map<number, string[]>();
  for (const hunk of hunksOf(difference)) {
    const old = hunk.filter((line) => !line.startsWith('+')).map((line) => line.slice(1).trim());
    const places = code.flatMap((_, at) =>
      old.every((line, nth) => code[at + nth]?.text === line) ? [at] : [],
    );
    if (old.length === 0)
      refuse('a hunk contains only added lines. Include the unchanged line before them as context.');
    if (places.length !== 1)
      refuse(
        `these lines occur ${places.length} times in the solution, but must occur once: ${old.join(' ⏎ ')}`,
      );
    let next = places[0]!;
    let before = code[next]!.number;
    let wasRemoved = false;
    for (const line of hunk) {
      if (line.startsWith('+')) {
        added.set(before, [...(added.get(before) ?? []), line.slice(1)]);
        continue;
      }
      const { number } = code[next]!;
      const isRemoved = line.startsWith('-');
      if (isRemoved) for (let at = wasRemoved ? before : number; at <= number; at++) gone.add(at);
      wasRemoved = isRemoved;
      before = number + 1;
      next += 1;
    }
  }
  return text
    .split('\n')
    .flatMap((line, number) => [...(added.get(number) ?? []), ...(gone.has(number) ? [] : [line])])
    .join('\n');
}

function hunksOf(difference: readonly string[]): string[][] {
  const hunks: string[][] = [[]];
  for (const line of difference) {
    if (line === '@@') hunks.push([]);
    else if (line !== '') hunks.at(-1)!.push(line);
  }
  return hunks;
}

/** The lines with code, trimmed, with their numbers, counted from 0. An empty statement is no code. */
export function codeLines(text: string): { readonly text: string; readonly number: number }[] {
  let isComment = false;
  return text.split('\n').flatMap((line, number) => {
    const trimmed = line.trim();
    const wasComment = isComment;
    if (trimmed.startsWith('/*')) isComment = true;
    const skip =
      isComment || wasComment || trimmed === '' || trimmed === ';' || /^(\/\/|#( |$))/.test(trimmed);
    if (trimmed.includes('*/')) isComment = false;
    return skip ? [] : [{ text: trimmed, number }];
  });
}
