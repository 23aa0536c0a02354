import { readdirSync } from 'node:fs';
import { root } from '../../src/lib/node/repo-root.ts';

const folder = 'src/demos';
const library = new Set(['demo', 'index', 'seeds', 'describe']);

/** Each demo, with its file and the one that `npm run maintain -- examples` writes beside it, from the root. */
export const demoFiles = () =>
  readdirSync(`${root}/${folder}`).flatMap((file) => {
    const name = /^([\w-]+)\.ts$/.exec(file)?.[1];
    return name === undefined || library.has(name)
      ? []
      : [{ name, source: `${folder}/${file}`, json: `${folder}/${name}.json` }];
  });
