import { existsSync, readdirSync, statSync } from 'node:fs';
import * as catalogue from '../../../src/features/course/catalogue-types-and-paths.ts';
import { repoRoot } from '../../../src/lib/node/repo-root.ts';
import { pageUrl } from '../../../src/catalogue/catalogue.ts';

/** Set by the `webServer` of playwright.config.ts. */
export const buildFolder = process.env['LOCKSTEP_BUILD']!;
export const basePath = process.env['LOCKSTEP_BASE_URL'] ?? '/';

/** The URL of a lesson, relative to the base path. @param file the lesson's MDX file, relative to the repository */
export const lessonPath = (file: string) => pageUrl(file, repoRoot).slice(1);
/** The URL of an exercise, relative to the base path. */
export const exercisePath = (id: string) => catalogue.exercisePath(id).slice(1);

/** The sorted relative paths of all files under a folder, with forward slashes. Empty if the folder doesn't exist. */
export function filesIn(folder: string): string[] {
  if (!existsSync(folder)) return [];
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(`${folder}/${path}`).isFile())
    .map((path) => path.replaceAll('\\', '/'))
    .sort();
}
