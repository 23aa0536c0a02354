/**
 * Parses and applies the patch format of `mistakes.diff` and `variants.diff`: a unified diff without line
 * numbers.
 */
import { existsSync } from 'node:fs';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import { ContentError } from '../lib/node/content-error.ts';
import { readText } from '../lib/node/read-text.ts';

/** A solution that is stored as a patch to the reference solution. */
export interface PatchedSolution {
  readonly name: string;
  /** The source code after the patch is applied. */
  readonly text: string;
}

const noteLabels = { 'mistakes.diff': 'caught by', 'variants.diff': 'right because' };

/**
 * Reads a patch file. Each entry is a `## name` line, a `label: note` line and a patch. Returns an empty list
 * if there's no file.
 *
 * @throws ContentError with the file, the entry, and the lines that no longer match the reference solution
 */
export function readPatchedSolutions(
  exercise: ExerciseId,
  root: string,
  file: keyof typeof noteLabels,
  solution: string,
): (PatchedSolution & { readonly note: string })[] {
  const label = noteLabels[file];
  const path = `test/exercises/${exercise}/${file}`;
  if (!existsSync(`${root}/${path}`)) return [];
  return readText(`${root}/${path}`)
    .split(/^## /m)
    .filter((block) => block.trim() !== '')
    .map((block) => {
      const [name, second = '', ...lines] = block.trimEnd().split('\n');
      const fail = (problem: string): never => {
        throw new ContentError(`${path}, ## ${name}: ${problem}`);
      };
      if (!second.startsWith(`${label}: `)) return fail(`its second line must begin with “${label}: ”.`);
      const note = second.slice(label.length + 2);
      return { name: name!.trim(), note, text: applyPatch(solution, lines, fail) };
    });
}

/**
 * Applies lines that start with ` ` (context), `-` (removed) or `+` (added). `@@` separates hunks. There are
 * no line numbers, so a hunk's context and removed lines must occur exactly once in the code. Comments, blank
 * lines and indentation are ignored, and comments between two removed lines are removed too.
 */
export function applyPatch(text: string, patch: readonly string[], fail: (problem: string) => never): string {
  const code = nonCommentLines(text);
  const removed = new Set<number>();
  /** Line number → the lines to insert before it. */
  const added = new Map<number, string[]>();
  for (const hunk of hunksOf(patch)) {
    const old = hunk.filter((line) => !line.startsWith('+')).map((line) => line.slice(1).trim());
    const matches = code.flatMap((_, at) =>
      old.every((line, offset) => code[at + offset]?.text === line) ? [at] : [],
    );
    if (old.length === 0)
      fail('a hunk contains only added lines. Include the unchanged line before them as context.');
    if (matches.length !== 1)
      fail(
        `these lines occur ${matches.length} times in the solution, but must occur once: ${old.join(' ⏎ ')}`,
      );
    let next = matches[0]!;
    let before = code[next]!.number;
    let wasRemoved = false;
    for (const line of hunk) {
      if (line.startsWith('+')) {
        added.set(before, [...(added.get(before) ?? []), line.slice(1)]);
        continue;
      }
      const { number } = code[next]!;
      const isRemoved = line.startsWith('-');
      if (isRemoved) for (let at = wasRemoved ? before : number; at <= number; at++) removed.add(at);
      wasRemoved = isRemoved;
      before = number + 1;
      next += 1;
    }
  }
  return text
    .split('\n')
    .flatMap((line, number) => [...(added.get(number) ?? []), ...(removed.has(number) ? [] : [line])])
    .join('\n');
}

function hunksOf(patch: readonly string[]): string[][] {
  const hunks: string[][] = [[]];
  for (const line of patch) {
    if (line === '@@') hunks.push([]);
    else if (line !== '') hunks.at(-1)!.push(line);
  }
  return hunks;
}

/** The lines that contain code, trimmed, with their 0-based numbers. An empty statement doesn't count. */
export function nonCommentLines(text: string): { readonly text: string; readonly number: number }[] {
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
