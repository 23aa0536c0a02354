import { readFileSync } from 'node:fs';

/**
 * Reads a file without its byte order mark, and converts CRLF line endings to LF. It can be UTF-8 or UTF-16, which `>`
 * writes in Windows PowerShell.
 */
export function readText(path: string): string {
  const bytes = readBytes(path);
  return new TextDecoder(encodingOf(bytes)).decode(bytes).replaceAll('\r\n', '\n');
}

/** Recognizes UTF-16 by its byte order mark, or by the zero byte of an ASCII character at the start. */
export function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if ((first === 0xff && second === 0xfe) || (first && second === 0)) return 'utf-16le';
  if ((first === 0xfe && second === 0xff) || (first === 0 && second)) return 'utf-16be';
  return 'utf-8';
}

/** Source files can't be UTF-16, because the page's editor, the bundler and Git don't read it as text. */
export const isUtf16File = (path: string): boolean => encodingOf(readBytes(path)) !== 'utf-8';

export const notUtf8Message = (file: string): string =>
  `${file} is not UTF-8 text. Save it as UTF-8 in your editor.`;

function readBytes(path: string): Buffer {
  try {
    return readFileSync(path);
  } catch (error) {
    // Node's EISDIR error doesn't include the path.
    throw Object.assign(error as Error, { path });
  }
}
