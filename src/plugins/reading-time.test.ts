import { expect, it } from 'vitest';
import { lessonFiles } from '../grading/cli/catalogue.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { readingMinutesOfLesson } from './reading-time.ts';

it('no lesson takes longer than 20 minutes to read, without its exercises', () => {
  const long = lessonFiles(repoRoot).filter((file) => readingMinutesOfLesson(file) > 20);
  expect(long.filter((file) => !file.startsWith('docs/glossary'))).toEqual([]);
});
