import { readdirSync, rmSync } from 'node:fs';
import { readCached, unlessRefused, writeCached } from '../../lib/node/cache-file.ts';
import { fingerprint } from './fingerprint.ts';
import { root } from '../../lib/node/repo-root.ts';

/**
 * Keeps what takes seconds to build in `.lockstep/built`, under a name that changes with its sources, the installed
 * packages and Node.
 */
const folder = `${root}/.lockstep/built`;

export interface BuildCache {
  /** Undefined if it was not built from exactly these sources. */
  read(): string | undefined;
  write(text: string): string;
}

/** @param sources paths from the root, see `fingerprint` */
export function buildCache(name: string, sources: readonly string[]): BuildCache {
  const file = `${name}.${fingerprint(sources)}`;
  const path = `${folder}/${file}`;
  return {
    read: () => readCached(path),
    write(text) {
      writeCached(path, text);
      unlessRefused(() => {
        const stale = readdirSync(folder).filter((other) => other.startsWith(`${name}.`) && other !== file);
        for (const other of stale) rmSync(`${folder}/${other}`, { recursive: true, force: true });
      });
      return text;
    },
  };
}
