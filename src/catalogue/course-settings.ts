/**
 * The course's settings in Node, and the content that they enable. This module is `#settings`, except in a bundle,
 * where that is the JSON file itself. Importing it validates the file, and ends the process if it's invalid.
 */
import { resolve } from 'node:path';
import { describeFsError } from '../lib/node/fs-error.ts';
import { isUtf16File, notUtf8Message, readText } from '../lib/node/read-text.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { printWarning } from '../lib/node/terminal.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import {
  isHiddenPage,
  exerciseIds,
  lessonFiles,
  readCatalogue,
  withoutNumber,
  type CatalogueChapter,
} from './catalogue.ts';
import { disabledChaptersOf, parseSettings, type CourseSettings } from './parse-settings.ts';

export const defaultSettingsFile = 'docs/course.json';

/** Relative to the repository root. The course's own tests use another file, so that an owner's settings don't affect them. */
export const settingsFile = process.env['LOCKSTEP_SETTINGS'] ?? defaultSettingsFile;

function readSettings(): CourseSettings {
  try {
    const path = resolve(repoRoot, settingsFile);
    if (isUtf16File(path)) throw new Error(notUtf8Message(settingsFile));
    return parseSettings(readText(path), settingsFile, repoRoot);
  } catch (error) {
    // Docusaurus and Vitest would print a thrown error with its stack trace.
    printWarning(describeFsError(error) ?? (error as Error).message);
    process.exit(2);
  }
}

const settings = readSettings();
export default settings;

export const disabledChapters: readonly string[] = disabledChaptersOf(settings, repoRoot);

/** @param name an exercise's or a lesson's ID, or a path relative to the repository root that begins with `docs/` */
export const isInDisabledChapter = (name: string): boolean =>
  disabledChapters.includes(withoutNumber(name.replace(/^docs\//, '').split('/')[0]!));

export const enabledExerciseIds = (root: string): ExerciseId[] =>
  exerciseIds(root).filter((id) => !isInDisabledChapter(id));

export const enabledLessonFiles = (root: string): string[] =>
  lessonFiles(root).filter((file) => !isInDisabledChapter(file) && !isHiddenPage(file, root));

/** Like `readCatalogue`, without the disabled chapters. */
export const readEnabledCatalogue = (
  root: string,
  broken?: ReadonlyMap<ExerciseId, string>,
): CatalogueChapter[] => readCatalogue(root, broken).filter(({ id }) => !isInDisabledChapter(id));
