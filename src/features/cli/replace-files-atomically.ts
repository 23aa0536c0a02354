import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { renameWithRetries } from '../../lib/node/busy-file.ts';

export interface FileReplacement {
  readonly path: string;
  readonly text: string;
}

/**
 * Replaces the contents of all the files, or of none. It writes temporary files first and then renames them,
 * so no file is ever half written. If a rename fails, it restores the files that it has already replaced.
 *
 * @throws Error from the file system, after everything is restored
 */
export function replaceFilesAtomically(changes: readonly FileReplacement[]): void {
  const before = changes.map(({ path }) => (existsSync(path) ? readFileSync(path) : undefined));
  const tempPaths = changes.map(({ path }) => `${path}.${process.pid}.tmp`);
  let replaced = 0;
  try {
    changes.forEach(({ path, text }, index) => {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(tempPaths[index]!, text, { flush: true });
    });
    for (; replaced < changes.length; replaced++)
      renameWithRetries(tempPaths[replaced]!, changes[replaced]!.path);
  } catch (error) {
    for (let index = 0; index < replaced; index++) {
      const bytes = before[index];
      if (bytes === undefined) rmSync(changes[index]!.path);
      else {
        writeFileSync(tempPaths[index]!, bytes, { flush: true });
        renameWithRetries(tempPaths[index]!, changes[index]!.path);
      }
    }
    tempPaths.forEach((path) => rmSync(path, { force: true }));
    throw error;
  }
}
