import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { lessonFiles } from '../../catalogue/catalogue.ts';
import { parsePageFields, type FrontMatter } from '../../catalogue/metadata.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { scanTags } from '../../lib/text/scan-tags.ts';

export interface LessonExample {
  readonly lesson: string;
  readonly title: string;
  /** Virtual path → source. */
  readonly files: Readonly<Record<string, string>>;
  readonly entry: string;
  /** The files' paths, relative to the repository root. */
  readonly sources: readonly string[];
  /** Path of the file with the expected output. */
  readonly expectation: string;
  /** The lesson's one-line task, if it applies to one of these files. */
  readonly task?: FrontMatter['task'];
}

/**
 * Finds every `<LiveExample>` in the lessons and reads its files.
 *
 * @throws Error if a file is missing
 */
export function readExamples(lessons: readonly string[] = lessonFiles(repoRoot)): LessonExample[] {
  return lessons.flatMap((lesson) => {
    const text = readText(`${repoRoot}/${lesson}`);
    const { task } = parsePageFields(text, lesson);
    return scanTags(text, 'LiveExample').map(({ attributes: { title = '', files = '' } }) => {
      const names = files.split(/[\s,]+/).filter(Boolean);
      const directory = `${repoRoot}/${dirname(lesson)}`;
      for (const name of names) {
        if (!existsSync(`${directory}/${name}`))
          throw new Error(`${lesson} shows ${name}, but there is no such file beside the lesson.`);
      }
      return {
        lesson,
        title,
        files: Object.fromEntries(names.map((name) => [`/${name}`, readText(`${directory}/${name}`)])),
        sources: names.map((name) => `${dirname(lesson)}/${name}`),
        entry: `/${names[0]}`,
        expectation: `${directory}/${names[0]}.out`,
        ...(task && names.includes(task.file) && { task }),
      };
    });
  });
}
