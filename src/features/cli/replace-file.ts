import { existsSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

export interface FileChange {
  readonly path: string;
  readonly text: string;
}

/**
 * Replaces the text of all files, or of none. It first writes every new text beside its file, and then replaces the
 * files; if one cannot be replaced, it restores the others. A file never contains half a text.
 *
 * @throws Error of the file system, after everything has been restored
 */
export function replaceFiles(changes: readonly FileChange[]): void {
  const before = changes.map(({ path }) => (existsSync(path) ? readFileSync(path, 'utf8') : undefined));
  const beside = changes.map(({ path }) => `${path}.${process.pid}.tmp`);
  let replaced = 0;
  try {
    changes.forEach(({ path, text }, index) => {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(beside[index]!, text, { flush: true });
    });
    for (; replaced < changes.length; replaced++) renameSync(beside[replaced]!, changes[replaced]!.path);
  } catch (error) {
    for (let index = 0; index < replaced; index++) {
      const text = before[index];
      if (text === undefined) rmSync(changes[index]!.path);
      else {
        writeFileSync(beside[index]!, text, { flush: true });
        renameSync(beside[index]!, changes[index]!.path);
      }
    }
    beside.forEach((path) => rmSync(path, { force: true }));
    throw error;
  }
}
