import { readCached, writeCached } from '../../lib/node/cache-file.ts';
import { isPathName, type PathName } from '../course/course-path.ts';

const fileIn = (root: string) => `${root}/.lockstep/path`;

/** The path that the learner last chose, with `--core` or `--all` or in the page under `npm start`. */
export function readSavedPath(root: string): PathName | undefined {
  const text = readCached(fileIn(root));
  return isPathName(text) ? text : undefined;
}

export const savePath = (root: string, path: PathName): void => writeCached(fileIn(root), path);
