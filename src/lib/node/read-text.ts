import { readFileSync } from 'node:fs';

/** Reads a UTF-8 file without its byte order mark, and converts CRLF line endings to LF. */
export function readText(path: string): string {
  try {
    return readFileSync(path, 'utf8')
      .replace(/^\uFEFF/, '')
      .replaceAll('\r\n', '\n');
  } catch (error) {
    // Node's EISDIR error doesn't include the path.
    throw Object.assign(error as Error, { path });
  }
}
