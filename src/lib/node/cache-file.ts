import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import { describeFsError } from './fs-error.ts';
import { printWarning } from './terminal.ts';
import { renameWithRetries } from './busy-file.ts';

/**
 * Reads a cache file in `.lockstep`. Returns undefined if it's missing or unreadable, or if its checksum is
 * wrong: a power failure can leave an empty file.
 */
export function readCached(path: string): string | undefined {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch {
    return undefined;
  }
  const text = bytes.subarray(checksumLineLength);
  return bytes.toString('latin1', 0, checksumLineLength) === checksumLineOf(text)
    ? text.toString()
    : undefined;
}

export function writeCached(path: string, text: string): void {
  const bytes = Buffer.from(text);
  ignoringFsErrors(() => {
    mkdirSync(dirname(path), { recursive: true });
    // A folder could be in its place.
    rmSync(path, { recursive: true, force: true });
    writeAtomically(path, Buffer.concat([Buffer.from(checksumLineOf(bytes)), bytes]));
  });
}

const checksumLineOf = (text: Buffer): string => `${crc32(text).toString(16).padStart(8, '0')}\n`;
const checksumLineLength = 9;

let warned = false;

/**
 * Runs a file operation on the cache. On a file system error, such as a full disk or missing permissions, it
 * warns once and returns undefined.
 */
export function ignoringFsErrors<T>(operation: () => T): T | undefined {
  try {
    return operation();
  } catch (error) {
    const problem = describeFsError(error);
    if (problem === undefined) throw error;
    if (!warned)
      printWarning(`${problem} The results are correct, but they won’t be cached for the next run.`);
    warned = true;
    return undefined;
  }
}

/**
 * Writes a file atomically, through a rename, so it's complete even if several processes write it or one is
 * killed.
 */
export function writeAtomically(path: string, content: string | Buffer): void {
  const temporary = `${path}.${process.pid}.draft`;
  try {
    writeFileSync(temporary, content);
    renameWithRetries(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}
