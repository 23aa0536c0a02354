import { readdirSync, rmSync } from 'node:fs';
import { readCached, ignoringFsErrors, writeCached } from '../../lib/node/cache-file.ts';
import { hashSources } from './hash-sources.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';

/**
 * Caches slow build results in `.lockstep/built`, keyed by a hash of their sources, the installed packages
 * and Node's version.
 */
const folder = `${repoRoot}/.lockstep/built`;

export interface BuildCache {
  /** Undefined on a cache miss. */
  read(): string | undefined;
  write(text: string): string;
}

/**
 * Opens one cache entry. Writing it deletes older versions.
 *
 * @param sources paths relative to the repository's root, see `hashSources`
 */
export function openBuildCache(name: string, sources: readonly string[]): BuildCache {
  const file = `${name}.${hashSources(sources)}`;
  const path = `${folder}/${file}`;
  return {
    read: () => readCached(path),
    write(text) {
      writeCached(path, text);
      ignoringFsErrors(() => {
        const stale = readdirSync(folder).filter((other) => other.startsWith(`${name}.`) && other !== file);
        for (const other of stale) rmSync(`${folder}/${other}`, { recursive: true, force: true });
      });
      return text;
    },
  };
}
