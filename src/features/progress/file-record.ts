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
 * The record for the version of an exercise that the page stores after `previous`. A changed text is an unsent edit,
 * which may replace only the text that the learner started from.
 *
 * @param clone the clone that serves the page, or undefined on a hosted site
 */
export function nextFileRecord(
  clone: string | undefined,
  previous: CodeVersion | undefined,
  files: CodeVersion['files'],
): FileRecord | undefined {
  if (previous && sameFiles(previous.files, files)) return previous.file;
  if (clone === undefined) return undefined;
  if (previous?.file?.clone === clone && previous.file.unsent) return previous.file;
  const replaces = Object.values(previous?.files ?? {}).map(contentFingerprint);
  if (!previous || previous.label === 'original') replaces.push(stubFingerprint);
  return { clone, unsent: { replaces } };
}
