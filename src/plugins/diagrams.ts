import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { dirname } from 'node:path';
import { lessonFiles } from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';

/** A Mermaid fence of a lesson, and its drawing. */
export interface Diagram {
  readonly lesson: string;
  readonly title: string;
  readonly alt: string;
  readonly source: string;
  /** Path of the SVG from the root of the repository. */
  readonly file: string;
  /** Changes with the fence and with the version of the drawing code. */
  readonly hash: string;
}

/** Increase this when scripts/diagrams.ts draws differently: all committed drawings are then out of date. */
const drawingVersion = 2;

/**
 * The maximum width of a drawing, in pixels. A lesson shows it at 760 pixels at most, and must not shrink its letters
 * from 15 pixels to less than 12.
 */
export const widest = (760 * 15) / 12;

export const hashOf = (source: string) =>
  createHash('sha256').update(`${drawingVersion}\n${source.trim()}`).digest('hex').slice(0, 16);

export function parseMeta(meta: string): { title: string; alt: string } {
  const read = (name: string) => new RegExp(`\\b${name}="([^"]*)"`).exec(meta)?.[1] ?? '';
  return { title: read('title'), alt: read('alt') };
}

export const slug = (title: string) =>
  title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '');

/** Every fence of every lesson. @throws Error if one has no title or no text alternative */
export function readDiagrams(): Diagram[] {
  return lessonFiles(root).flatMap((lesson) =>
    [...readText(`${root}/${lesson}`).matchAll(/^```mermaid(.*)\n([\s\S]*?)^```/gm)].map(
      ([, meta, source]) => {
        const { title, alt } = parseMeta(meta!);
        if (!title || !alt)
          throw new Error(`${lesson}: a figure needs a title and alt text: \`\`\`mermaid title="…" alt="…"`);
        const file = `${dirname(lesson)}/figures/${slug(title)}.svg`;
        return { lesson, title, alt, source: source!.trim(), file, hash: hashOf(source!) };
      },
    ),
  );
}

/** @returns the drawing, or undefined if there is none for exactly this fence */
export function readDrawing(file: string, hash: string): string | undefined {
  const path = `${root}/${file}`;
  const svg = existsSync(path) ? readText(path) : '';
  return svg.includes(`data-fence="${hash}"`) ? svg : undefined;
}
