import { createRequire } from 'node:module';
import type { LoadContext, Plugin } from '@docusaurus/types';
import { readText } from '../../lib/node/read-text.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { authoredFiles } from './authored-files.ts';

const load = createRequire(import.meta.url);

type Grammars = Record<string, { readonly alias?: string | string[]; readonly require?: string | string[] }>;

/** The languages of a file's code blocks and listings. A false match only loads a grammar that isn't needed. */
export const languagesIn = (text: string): string[] =>
  [...text.matchAll(/(?:(?:```|~~~) *|\blanguage=["']|\bfile="[^"]*\.)([\w-]+)/g)].map(([, name]) =>
    name!.toLowerCase(),
  );

/** The Prism grammars that Docusaurus lacks for these languages, each after those that it extends. */
export function grammarsFor(languages: readonly string[]): string[] {
  const grammars = (load('prismjs/components.json') as { languages: Grammars }).languages;
  const { Prism } = load('prism-react-renderer') as { Prism: { languages: object } };
  const withRequired = (name: string): string[] => {
    const id = Object.keys(grammars).find((id) => [id, grammars[id]!.alias].flat().includes(name));
    if (id === undefined || id === 'meta' || id === 'mermaid' || id in Prism.languages) return [];
    return [...[grammars[id]!.require ?? []].flat().flatMap(withRequired), id];
  };
  return [...new Set([...new Set(languages)].flatMap(withRequired))];
}

/** Highlights every language that a page uses, without an entry in `prism.additionalLanguages`. */
export default function codeLanguagesPlugin({ siteConfig }: LoadContext): Plugin {
  const { additionalLanguages = [] } = siteConfig.themeConfig['prism'] as { additionalLanguages?: string[] };
  return {
    name: 'lockstep-code-languages',
    getPathsToWatch: () => [`${repoRoot}/{docs,src/pages}/**/*.{md,mdx}`],
    async contentLoaded({ actions }) {
      const used = authoredFiles().flatMap((file) => languagesIn(readText(`${repoRoot}/${file}`)));
      const lines = grammarsFor([...additionalLanguages, ...used]).map(
        (id) => `require('prismjs/components/prism-${id}.js');\n`,
      );
      await actions.createData('load.js', `export function loadLanguages() {\n${lines.join('')}}\n`);
    },
  };
}
