import { createHash } from 'node:crypto';
import { readdirSync, statSync } from 'node:fs';
import { repoRoot } from './repo-root.ts';

/**
 * A cache key that changes when one of these files is added, changed or deleted, or when the repository moves. Unlike
 * `hashSources`, it uses sizes and timestamps and reads no file, so it's fast enough for whole folders.
 *
 * @param paths files and folders, relative to `root`
 */
export function modificationStamp(paths: readonly string[], root = repoRoot): string {
  const lines = [root, process.version];
  const add = (path: string): void => {
    const stats = statSync(`${root}/${path}`, { throwIfNoEntry: false });
    if (!stats?.isDirectory()) lines.push(`${path} ${stats?.size} ${stats?.mtimeMs}`);
    else
      for (const name of readdirSync(`${root}/${path}`)) if (name !== 'node_modules') add(`${path}/${name}`);
  };
  paths.forEach(add);
  return createHash('sha256').update(lines.join('\n')).digest('hex').slice(0, 24);
}
