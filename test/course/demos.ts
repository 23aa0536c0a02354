import { readdirSync } from 'node:fs';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

const folder = 'src/demos';
const supportModules = new Set(['demo', 'index', 'failing-seeds', 'describe-run']);

/**
 * Each demo's name, source file, and the JSON file that `npm run maintain -- examples` generates. Paths are
 * relative to the repository root.
 */
export const demoFiles = () =>
  readdirSync(`${repoRoot}/${folder}`).flatMap((file) => {
    const name = /^([\w-]+)\.ts$/.exec(file)?.[1];
    return name === undefined || supportModules.has(name)
      ? []
      : [{ name, source: `${folder}/${file}`, json: `${folder}/${name}.json` }];
  });
