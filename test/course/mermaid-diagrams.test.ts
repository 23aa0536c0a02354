import { describe, expect, it } from 'vitest';
import { filesUnder } from '../../src/grading/cli/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import {
  readMermaidDiagrams,
  readRenderedSvg,
  maxDiagramWidthPx,
} from '../../src/plugins/mermaid-diagrams.ts';

const diagrams = readMermaidDiagrams();

describe.each(diagrams)('the figure "$title" of $lesson', ({ file, hash, alt }) => {
  it('is rendered from its current Mermaid source', () => {
    expect(
      readRenderedSvg(file, hash),
      `${file} is missing or older than its fence. Run: npm run maintain -- diagrams`,
    ).toBeDefined();
  });

  it('describes its content in words', () => {
    expect(
      alt.split(/\s+/).length,
      'The text alternative is for readers who cannot see the figure',
    ).toBeGreaterThanOrEqual(6);
  });

  it('is readable on a phone', () => {
    expect(Number(/ width="(\d+)"/.exec(readRenderedSvg(file, hash) ?? '')?.[1])).toBeLessThanOrEqual(
      maxDiagramWidthPx,
    );
  });

  it('contains no hard-coded colors', () => {
    expect(readRenderedSvg(file, hash) ?? '').not.toMatch(/<style|style="[^"]*(fill|stroke):\s*#/);
  });
});

it('every SVG file belongs to a figure', () => {
  const drawings = filesUnder(`${repoRoot}/docs`, '.svg').map((file) => `docs/${file}`);
  expect(drawings.filter((file) => !diagrams.some((diagram) => diagram.file === file))).toEqual([]);
});
