/** Keeps the figures in one visual vocabulary. See “Figures” in STYLE.md. */
import { dirname } from 'node:path';
import { expect, it } from 'vitest';
import { filesUnder } from '../../src/catalogue/catalogue.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readMermaidDiagrams } from '../../src/plugins/figures/mermaid-diagrams.ts';
import { ownPages } from './house-style.ts';

const filesIn = (folder: string, ending: string) =>
  filesUnder(`${repoRoot}/${folder}`, ending).map((file) => `${folder}/${file}`);

const matchesIn = (files: readonly string[], pattern: RegExp) =>
  files.flatMap((file) =>
    (readText(`${repoRoot}/${file}`).match(pattern) ?? []).map((text) => `${file}: ${text}`),
  );

it('components take their colors from src/css/colors.css', () => {
  // Translucent black is a shadow.
  const literalColor = /#[\da-f]{3,8}\b|\b(rgba?|hsla?|oklch)\((?!0 0 0 \/)/gi;
  expect(matchesIn(filesIn('src/components', '.css'), literalColor)).toEqual([]);
});

it('only figures use the colors of roles', () => {
  const others = filesIn('src/components', '.css').filter((file) => !file.includes('/figures/'));
  expect(matchesIn(others, /--ls-(leader|follower|candidate)/g), 'Use data-role and var(--role)').toEqual([]);
});

it('lessons and their figures call a Raft server n1, not Server 1', () => {
  const definitions = ownPages.flatMap((page) => filesIn(dirname(page), '.ts'));
  expect(matchesIn([...new Set([...ownPages, ...definitions])], /\b[Ss]ervers? [1-7]\b/g)).toEqual([]);
});

it('a Mermaid node has a role’s color only if its label names the role', () => {
  const roleWords: Readonly<Record<string, RegExp>> = {
    leader: /leader|primary|sequencer/i,
    follower: /follower|standby/i,
    candidate: /candidate/i,
  };
  const miscolored = readMermaidDiagrams(ownPages).flatMap(({ title, source }) =>
    [...source.matchAll(/(\[[^[\]]*\]\)?)?:::(\w+)|^\s*(class|classDef|style) .*/gm)]
      .filter(([, label = '', role = '']) => !roleWords[role]?.test(label))
      .map(([text]) => `${title}: ${text}`),
  );
  expect(miscolored).toEqual([]);
});
