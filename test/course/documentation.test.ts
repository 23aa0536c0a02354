import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { slug } from 'github-slugger';
import { describe, expect, it } from 'vitest';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

const documents = [
  ...['README', 'CONTRIBUTING', 'ARCHITECTURE', 'AUTHORING', 'SECURITY', 'STYLE'].map((name) => `${name}.md`),
  ...['exercises', 'test/bench', 'test/conformance'].map((folder) => `${folder}/README.md`),
];
/** Placeholders, and the files that AUTHORING.md tells the reader to create. */
const hypothetical = /[<*]|our-rule/;

const proseOf = (file: string) => readText(join(repoRoot, file)).replace(/^```[\s\S]*?^```/gm, '');
const anchorsOf = (file: string) =>
  [...proseOf(file).matchAll(/^#+ (.+)/gm)].map(([, title]) => slug(title!));

describe.each(documents)('%s', (file) => {
  const prose = proseOf(file);
  const links = [...prose.matchAll(/\[([^\]]+)\]\((?!https?:)([^)#]*)(?:#([^)]+))?\)/g)].map(
    ([, text, path, anchor]) => ({ text: text!, path: path ? join(dirname(file), path) : file, anchor }),
  );

  it('links to files and headings that exist', () => {
    for (const { path, anchor } of links) {
      expect(existsSync(join(repoRoot, path)), path).toBe(true);
      if (anchor) expect(anchorsOf(path), path).toContain(anchor);
    }
  });

  it('links each identifier to a file that contains it', () => {
    for (const { text, path } of links) {
      const name = /^`(\w+)`$/.exec(text)?.[1];
      if (name) expect(readText(join(repoRoot, path)), path).toMatch(new RegExp(`\\b${name}\\b`));
    }
  });

  it('mentions only paths that exist', () => {
    const paths = [...prose.matchAll(/`((?:src|test|docs|scripts|\.ci)\/[^`\s]*)`/g)].map(
      ([, path]) => path!,
    );
    expect(paths.filter((path) => !hypothetical.test(path) && !existsSync(join(repoRoot, path)))).toEqual([]);
  });
});
