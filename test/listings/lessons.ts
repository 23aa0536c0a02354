import { lessonFiles } from '../../src/catalogue/catalogue.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { expandListingTags } from '../../src/plugins/markdown/listings.ts';

const pages = lessonFiles(repoRoot);

/** The absolute path of a lesson's page. `lesson` is the name of its folder, without the number. */
export function pageOf(lesson: string): string {
  const page = pages.find((file) => file.endsWith(`-${lesson}/index.mdx`));
  if (page === undefined)
    throw new Error(`There is no lesson “${lesson}”. Correct the name, or delete its tests.`);
  return `${repoRoot}/${page}`;
}

/** The code that a lesson quotes from a file. It's taken from the page, so a test runs only what a reader sees. */
export function listing(lesson: string, file: string): string {
  const page = pageOf(lesson);
  const [, rest] = expandListingTags(readText(page), page).split(` title="${file}"\n`);
  if (rest === undefined) throw new Error(`${page} doesn’t quote ${file}. Add <Listing file="${file}" />.`);
  return rest.slice(0, rest.indexOf('```')).trim();
}
