import { hash32 } from '../../lib/data/fnv1a.ts';
import type { Disk } from '../../sim/index.ts';
import { changesBetween, makeChange, type Change } from './changes.ts';

/** A file of text. Both functions resolve when the text would survive a power cut. */
export interface File {
  append(text: string): Promise<void>;
  /** Replaces all that the file holds. After a crash, it holds either the old text or the new one. */
  replace(text: string): Promise<void>;
}

/** The disk of a server: values with their keys. */
export interface Storage {
  /** What the disk held when it was opened. */
  readonly disk: Disk;
  persist(key: string, value: unknown): void;
  append(key: string, record: unknown): void;
  /** Calls back when all earlier writes would survive a power cut. The calls come in the order of the requests. */
  sync(done: () => void): void;
}

export interface StorageOptions {
  /** A file of fewer characters is never rewritten; about a million by default. */
  readonly smallest?: number;
  /** A write has failed, for example because the disk is full. Nothing is written after it, and no sync completes. */
  readonly fail: (error: Error) => void;
}

/**
 * Keeps the values in a file to which it only appends. Each line holds the changes since the last sync and their
 * checksum, so a value of which little has changed costs little. When most lines are out of date, it writes the file
 * anew.
 *
 * While a sync is under way, all later ones wait for the same next one (group commit).
 *
 * @throws Error if a line is damaged that was complete once
 */
export function openStorage(
  text: string,
  file: File,
  { smallest = 1_000_000, fail }: StorageOptions,
): Storage {
  const { values, isTorn } = read(text);
  let changes: Change[] = [];
  let waiting: (() => void)[] = [];
  let isSyncing = false;
  let size = text.length;
  // A new file begins without the torn line.
  let limit = isTorn ? 0 : Math.max(smallest, 2 * size);
  /** The keys whose lists belong to this storage, so that it can append to them in place. */
  const own = new Set(Object.keys(values));
  const disk: Disk = Object.fromEntries(
    Object.entries(values).map(([key, value]) => [key, Array.isArray(value) ? [...value] : value]),
  );

  async function write(): Promise<void> {
    if (changes.length === 0) return;
    const line = lineOf(changes);
    changes = [];
    if (size + line.length <= limit) {
      size += line.length;
      return file.append(line);
    }
    const all = lineOf(Object.entries(values).map(([key, value]) => [[key], value]));
    size = all.length;
    limit = Math.max(smallest, 2 * size);
    return file.replace(all);
  }

  async function serve(): Promise<void> {
    isSyncing = true;
    // Steps that follow at once share this sync.
    await Promise.resolve();
    while (waiting.length > 0) {
      const served = waiting;
      waiting = [];
      await write();
      for (const done of served) done();
    }
    isSyncing = false;
  }

  return {
    disk,
    persist(key, value) {
      const before = Object.hasOwn(values, key) ? values[key] : undefined;
      for (const change of changesBetween(before, value, [key])) changes.push(change);
      values[key] = value;
      own.delete(key);
    },
    append(key, record) {
      if (!own.has(key)) {
        const before = values[key];
        values[key] = Array.isArray(before) ? [...(before as unknown[])] : [];
        if (!Array.isArray(before)) changes.push([[key], []]);
        own.add(key);
      }
      const records = values[key] as unknown[];
      changes.push([[key, records.length], record]);
      records.push(record);
    },
    sync(done) {
      waiting.push(done);
      if (!isSyncing) serve().catch(fail);
    },
  };
}

function lineOf(changes: readonly Change[]): string {
  const text = JSON.stringify(changes);
  return `${checksumOf(text)} ${text}\n`;
}

const checksumOf = (text: string): string => hash32(text).toString(16).padStart(8, '0');

function read(text: string): { readonly values: Record<string, unknown>; readonly isTorn: boolean } {
  const values: Record<string, unknown> = {};
  const lines = text.split('\n');
  const rest = lines.pop();
  for (const [at, line] of lines.entries()) {
    const changes = changesIn(line);
    if (changes) for (const change of changes) makeChange(values, change);
    else if (at === lines.length - 1 && rest === '') return { values, isTorn: true };
    else
      throw new Error(
        `Line ${at + 1} is corrupt, but later lines are intact, so this isn’t a torn write. The server can’t safely start from this file.`,
      );
  }
  return { values, isTorn: rest !== '' };
}

/** Undefined if the line is not what was written. */
function changesIn(line: string): readonly Change[] | undefined {
  const text = line.slice(9);
  return line.slice(0, 9) === `${checksumOf(text)} ` ? (JSON.parse(text) as Change[]) : undefined;
}
