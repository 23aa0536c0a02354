/**
 * Tells the course's own content from a company's. Ours has `houseStyle: true` in its front matter or `about.json`, and
 * must follow STYLE.md and AUTHORING.md. Other content only has to work, and so does ours once the course has
 * another title, because its owner can then edit our lessons too.
 */
import {
  exerciseIds,
  lessonFiles,
  readExerciseMetadata,
  readFrontMatter,
} from '../../src/catalogue/catalogue.ts';
import settings from '../../docs/course.json' with { type: 'json' };
import { ContentError } from '../../src/lib/node/content-error.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import original from './default-settings.json' with { type: 'json' };

export const isRenamed = settings.title !== original.title;

/** Content with invalid metadata counts as ours, so that its tests fail instead of disappearing. */
function isMarked(read: () => { readonly houseStyle?: boolean }): boolean {
  try {
    return !isRenamed && read().houseStyle === true;
  } catch (error) {
    if (error instanceof ContentError) return true;
    throw error;
  }
}

const [pages, exercises] = [lessonFiles(repoRoot), exerciseIds(repoRoot)];

export const ownPages = pages.filter((file) => isMarked(() => readFrontMatter(`${repoRoot}/${file}`)));
export const ownExercises = exercises.filter((id) => isMarked(() => readExerciseMetadata(id, repoRoot)));

/** The pages and exercises that house style doesn't apply to. */
export const otherContent = [
  ...pages.filter((file) => !ownPages.includes(file)),
  ...exercises.filter((id) => !ownExercises.includes(id)),
];

/** Whether a test can rely on the course's exact content, such as which page a search finds first. */
export const isStockCourse = otherContent.length === 0;
