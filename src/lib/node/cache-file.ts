import { mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { crc32 } from 'node:zlib';
import { refusalInWords } from './fs-error.ts';
import { warn } from './terminal.ts';

/**
 * The text of a file in `.lockstep` that can be made again. Undefined if there is none, if the disk refuses, or if the
 * text is not the one that was written: a power cut can leave an empty file.
 */
export function readCached(path: string): string | undefined {
  let bytes: Buffer;
  try {
    bytes = readFileSync(path);
  } catch {
    return undefined;
  }
  const text = bytes.subarray(sealLength);
  return bytes.toString('latin1', 0, sealLength) === sealOf(text) ? text.toString() : undefined;
}

export function writeCached(path: string, text: string): void {
  const bytes = Buffer.from(text);
  unlessRefused(() => {
    mkdirSync(dirname(path), { recursive: true });
    // A folder could be in its place.
    rmSync(path, { recursive: true, force: true });
    writeWhole(path, Buffer.concat([Buffer.from(sealOf(bytes)), bytes]));
  });
}

const sealOf = (text: Buffer): string => `${crc32(text).toString(16).padStart(8, '0')}\n`;
const sealLength = 9;

let warned = false;

/**
 * Does something with `.lockstep`. If the disk refuses, as it does when it is full or when the folder belongs to
 * another user, the command goes on without, and says so once.
 */
export function unlessRefused<T>(act: () => T): T | undefined {
  try {
    return act();
  } catch (error) {
    const refusal = refusalInWords(error);
    if (refusal === undefined) throw error;
    if (!warned) warn(`${refusal} The results are correct, but they won’t be cached for the next run.`);
    warned = true;
    return undefined;
  }
}

/** Several processes may write the file at once, or be killed while they write: the file is always complete. */
export function writeWhole(path: string, content: string | Buffer): void {
  const draft = `${path}.${process.pid}.draft`;
  try {
    writeFileSync(draft, content);
    renameSync(draft, path);
  } catch (error) {
    rmSync(draft, { force: true });
    throw error;
  }
}
