import { existsSync } from 'node:fs';
import { basename } from 'node:path';
import type { Plugin } from '@docusaurus/types';
import { filesUnder } from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';

/** The kind of definition that each tag shows. `<Demo name="x">` shows the default export of `x.demo.ts`. */
export const figureKindByTag = {
  Demo: 'demo',
  LiveDiagram: 'diagram',
  Scene: 'scene',
  Puzzle: 'puzzle',
} as const;
export type FigureKind = (typeof figureKindByTag)[keyof typeof figureKindByTag];

/**
 * Finds the definitions of one kind in the lessons' folders. Any page can show any of them.
 *
 * @returns each definition's path from the repository's root, by name
 * @throws Error if two have the same name
 */
export function figureFiles(kind: FigureKind): ReadonlyMap<string, string> {
  const ending = `.${kind}.ts`;
  const paths = new Map<string, string>();
  for (const file of filesUnder(`${repoRoot}/docs`, ending)) {
    const name = basename(file, ending);
    if (paths.has(name))
      throw new Error(`${paths.get(name)} and docs/${file} define the same ${kind}. Rename one of them.`);
    paths.set(name, `docs/${file}`);
  }
  return paths;
}

/** The latest result of `figureFiles` for each kind. A build looks up every figure tag, and listing `docs` is slow. */
const listed = new Map<FigureKind, ReadonlyMap<string, string>>();

/** @throws Error that lists the known names, if no lesson has this definition */
export function figureFile(kind: FigureKind, name: string): string {
  const known = listed.get(kind)?.get(name);
  // Under `npm run dev`, an author can add, move or delete a definition at any time.
  if (known !== undefined && existsSync(`${repoRoot}/${known}`)) return known;
  const paths = figureFiles(kind);
  listed.set(kind, paths);
  const path = paths.get(name);
  if (path !== undefined) return path;
  throw new Error(
    `There is no ${kind} "${name}". Write ${name}.${kind}.ts in the lesson’s folder, or use one of: ${[...paths.keys()].join(', ')}.`,
  );
}

/**
 * Generates two modules with the lessons' figure definitions: `all`, which the server renders from, and `loaders`,
 * with which a page downloads only those that it shows. Their types are in src/types.d.ts.
 */
export default function figureFilesPlugin(): Plugin {
  const kinds = Object.values(figureKindByTag);
  const moduleOf = (valueOf: (specifier: string, chunk: string) => string) =>
    kinds
      .map((kind) => {
        const entries = [...figureFiles(kind)].map(
          ([name, path]) =>
            `${JSON.stringify(name)}: ${valueOf(JSON.stringify(`@site/${path}`), `lockstep-${kind}-${name}`)}`,
        );
        return `export const ${kind}s = {\n${entries.join(',\n')}\n};\n`;
      })
      .join('');
  return {
    name: 'lockstep-figures',
    getPathsToWatch: () => kinds.map((kind) => `${repoRoot}/docs/**/*.${kind}.ts`),
    async contentLoaded({ actions }) {
      await actions.createData(
        'all.js',
        moduleOf((specifier) => `require(${specifier}).default`),
      );
      await actions.createData(
        'loaders.js',
        moduleOf(
          (specifier, chunk) =>
            `() => import(/* webpackChunkName: "${chunk}" */ ${specifier}).then((file) => file.default)`,
        ),
      );
    },
  };
}
