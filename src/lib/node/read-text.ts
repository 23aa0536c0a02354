import { readFileSync } from 'node:fs';

/** The text of a file, with line ends normalised to \n: an editor on Windows may have saved others. */
export function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  } catch (error) {
    // Node does not say which path is a folder.
    throw Object.assign(error as Error, { path });
  }
}
