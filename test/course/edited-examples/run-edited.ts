import { lessonFiles } from '../../../src/catalogue/catalogue.ts';
import { readExamples } from '../../../src/features/cli/lesson-examples.ts';
import { formatConsoleOutput } from '../../../src/grading/sandbox/format-console-output.ts';
import { openWorkerPool, type WorkerPool } from '../../../src/grading/sandbox/process/worker-pool.ts';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';

let workers: Promise<WorkerPool> | undefined;

/**
 * Runs a live example as a reader has edited it.
 *
 * @param path the lesson's folder and the example's first file, such as `06-quorums-and-commit/main.ts`
 * @param edits pairs of old and new text. Each changes the first occurrence in the first file that has one.
 * @returns the output, in which an error's line starts with `! `
 * @throws Error if the example or an old text doesn't exist
 */
export async function runEdited(path: string, ...edits: (readonly [string, string])[]): Promise<string> {
  const [folder, file] = path.split('/');
  const lessons = lessonFiles(repoRoot).filter((lesson) => lesson.split(/[\\/]/).includes(folder!));
  const example = readExamples(lessons).find(({ entry }) => entry === `/${file}`);
  if (!example) throw new Error(`No live example starts with ${path}.`);
  const files = { ...example.files };
  for (const [from, to] of edits) {
    const name = Object.keys(files).find((name) => files[name]!.includes(from));
    if (!name) throw new Error(`The example ${path} doesn’t contain “${from}”.`);
    files[name] = files[name]!.replace(from, () => to);
  }
  workers ??= openWorkerPool();
  return formatConsoleOutput(await (await workers).run(files, example.entry));
}
