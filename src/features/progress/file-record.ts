import { hash32 } from '../../lib/data/fnv1a.ts';
import type { CodeVersion, FileRecord } from './code-versions.ts';
import { sameFiles } from './same-files.ts';

/**
 * A short identifier of a file's text, whichever line ends it has.
 *
 * @param text undefined if there is no file
 */
export function contentFingerprint(text: string | undefined): string {
  const normalized = text?.replaceAll('\r\n', '\n');
  return normalized === undefined ? 'missing' : `${normalized.length} ${hash32(normalized)}`;
}

/** Takes the place of the starter code's fingerprint, which only the exercise's own page can compute. */
export const stubFingerprint = 'stub';

/**
 * How many of its oldest and of its newest fingerprints a record keeps. The file has an old text if writing has stopped,
 * and a recent one otherwise.
 */
const keptAtEachEnd = 64;

/**
 * The record for the version of an exercise that the page stores after `previous`. A changed text is an unsent edit,
 * which may replace only the text that the learner started from, and the edits that led from there to this one.
 *
 * @param clone the clone that serves the page, or undefined on a hosted site
 */
export function nextFileRecord(
  clone: string | undefined,
  previous: CodeVersion | undefined,
  files: CodeVersion['files'],
): FileRecord | undefined {
  const replaces = Object.values(previous?.files ?? {}).map(contentFingerprint);
  if (previous?.file?.unsent && previous.file.clone === clone) {
    // Another window may have written the previous edit, although this one can't see the record of that yet.
    const earlier = previous.file.unsent.replaces;
    const all = [...earlier, ...replaces.filter((each) => each !== earlier.at(-1))];
    all.splice(keptAtEachEnd, all.length - 2 * keptAtEachEnd);
    return { clone, unsent: { replaces: all } };
  }
  if (previous && sameFiles(previous.files, files)) return previous.file;
  if (clone === undefined) return undefined;
  if (!previous || previous.label === 'original') replaces.push(stubFingerprint);
  return { clone, unsent: { replaces } };
}
