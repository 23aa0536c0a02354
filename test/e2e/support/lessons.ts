import { lessonFiles } from '../../../src/grading/cli/catalogue.ts';
import { readText } from '../../../src/lib/node/read-text.ts';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';

/** The MDX file of every lesson, in course order and without the chapters' overviews. */
export const lessons = lessonFiles(repoRoot).filter((file) => file.split('/').length === 4);

export const titleOf = (lesson: string) => /^title: (.*)$/m.exec(readText(`${repoRoot}/${lesson}`))![1]!;
