import { existsSync } from 'node:fs';
import { dirname, posix } from 'node:path';
import GithubSlugger from 'github-slugger';
import { describe, expect, it } from 'vitest';
import { hunts } from '../../src/systems/raft/hunts/index.ts';
import {
  readFrontMatter,
  isChapterLesson,
  lessonFiles,
  readExerciseMetadata,
  readStub,
} from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { lessonPath } from '../../src/features/course/catalogue-types-and-paths.ts';
import { omitDisabledLines } from '../../src/plugins/navigation/disabled-pages.ts';
import { readingMinutesOfLesson } from '../../src/plugins/navigation/reading-time.ts';
import { ownPages } from './house-style.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { describeContent } from './describe-content.ts';

const read = (file: string) => readText(`${repoRoot}/${file}`);
const pages = lessonFiles(repoRoot);
const isHunt = (file: string) => file.startsWith('docs/10-hunts/');
const chapterPages = ownPages.filter(isChapterLesson);
const lessons = chapterPages.filter((file) => !isHunt(file));
const withoutCode = (text: string) =>
  text
    .replace(/^---[\s\S]*?\n---/, '')
    .replace(/(```|~~~)[\s\S]*?\1|\{\/\*[\s\S]*?\*\/\}/g, '')
    .replace(/`[^`\n]*`/g, '');

type Part = readonly [name: string, what: RegExp];

function expectInOrder(text: string, parts: readonly Part[]): void {
  for (const [name, pattern] of parts)
    expect(text.search(pattern), `${name} is missing`).toBeGreaterThanOrEqual(0);
  const order = parts.toSorted(([, one], [, other]) => text.search(one) - text.search(other));
  expect(order.map(([name]) => name)).toEqual(parts.map(([name]) => name));
}

/** Lowercases and strips plurals and punctuation, so that “read models” matches “Read model”. */
const normalized = (text: string) =>
  ` ${text.toLowerCase().replace(/[^a-z0-9]+/g, ' ')} `.replace(/s /g, ' ');
const bulletsIn = (tag: string, text: string) =>
  new RegExp(`<${tag}>([\\s\\S]*?)</${tag}>`).exec(text)?.[1]!.match(/^- /gm)?.length ?? 0;

describeContent(lessons, (file) => {
  const text = read(file);
  const terms = (readFrontMatter(`${repoRoot}/${file}`).term ?? '').split(', ');
  const prose = withoutCode(text).replace(/^import .*$|<Sources>[\s\S]*|\]\([^)]*\)/gm, '');

  it('has the parts of a lesson, in order', () => {
    expect(prose).toMatch(/^\s*<Hook>/);
    expectInOrder(text, [
      ['<Hook>', /<Hook>/],
      ['<YouWillLearn>', /<YouWillLearn>/],
      ['a heading', /^## /m],
      ['## In your own system', /^## In your own system$/m],
      ['<Recap>', /<Recap>/],
      ['<Sources>', /<Sources>/],
    ]);
  });

  it('defines its subject in bold, after the hook or after the failure', () => {
    const [, afterHook = ''] = prose.split('</Hook>');
    const [opening = '', body = ''] = afterHook.split(/<YouWillLearn>|^## In your own system$/m);
    const boldIn = (part: string) => part.split('**').filter((_, index) => index % 2 === 1);
    const hasTerm = (part: string) => normalized(part).includes(normalized(terms[0]!));
    const isDefined = (boldIn(opening).length > 0 && hasTerm(opening)) || boldIn(body).some(hasTerm);
    expect(isDefined, `Define the first \`term:\` (${terms[0]}), and print it in bold`).toBe(true);
  });

  it('says early what it is about', () => {
    const [start = ''] = prose.split(/\*\*|<YouWillLearn>/);
    expect(start.split(/\s+/).length, 'words before the definition or the objectives').toBeLessThan(200);
  });

  it('uses each of its own terms', () => {
    expect(terms.filter((term) => !normalized(prose).includes(normalized(term)))).toEqual([]);
  });

  it('has three or four objectives, and a recap of four to six statements', () => {
    expect([3, 4]).toContain(bulletsIn('YouWillLearn', text));
    expect([4, 5, 6]).toContain(bulletsIn('Recap', text));
  });

  it('has a diagram of its subject', () => {
    expect(text).toMatch(/<(LiveDiagram|LogGrid|Demo|Scene|ScenarioFigure)\s|^```mermaid /m);
  });

  it('lets the reader predict or change something', () => {
    expect(text).toMatch(
      /<(Demo|Scene|Puzzle|ReplicaPlacement|Predict|LiveExample|ScenarioFigure|ClusterLab)\b/,
    );
  });

  it('explains every choice of a prediction, and has one right choice', () => {
    for (const [, body] of text.matchAll(/<Predict\s([\s\S]*?)<\/Predict>/g)) {
      expect(body!.match(/<Choice\s[^>]*\bcorrect\b/g)).toHaveLength(1);
      const choices = [...body!.matchAll(/<Choice\s[^>]*>([\s\S]*?)<\/Choice>/g)];
      expect(choices.length).toBeGreaterThanOrEqual(2);
      for (const [, explanation] of choices) expect(explanation!.trim().length).toBeGreaterThan(20);
    }
  });

  it('takes at most 20 minutes to read, without its exercises', () => {
    expect(readingMinutesOfLesson(file)).toBeLessThanOrEqual(20);
  });

  it('has a description and names at least two sources', () => {
    expect(text).toMatch(/^description: \S.{20,}/m);
    const sources = /<Sources>([\s\S]*?)<\/Sources>/.exec(text)?.[1] ?? '';
    expect(sources.match(/^\s*[-*] /gm)?.length ?? 0).toBeGreaterThanOrEqual(2);
  });
});

describe.runIf(chapterPages.some(isHunt))('the hunts', () => {
  it('have a page each, in order of difficulty', () => {
    const names = hunts.map(
      ({ name }, index) => `docs/10-hunts/${String(index + 1).padStart(2, '0')}-${name}`,
    );
    expect(chapterPages.filter(isHunt)).toEqual(names.map((name) => `${name}/index.mdx`));
  });

  describe.each(hunts)('$name', ({ name, guarantee }) => {
    const page = chapterPages.find((file) => file.endsWith(`-${name}/index.mdx`));
    const text = page === undefined ? '' : read(page);
    const id = `hunts/${name}`;

    it('has the incident, the task, the guarantee, a run without faults and the exercise', () => {
      expectInOrder(text, [
        ['<Hook>', /<Hook>/],
        ['the task', /^\*\*Your task:\*\* /m],
        ['## The guarantee to break', /^## The guarantee to break$/m],
        ['the guarantee in bold', new RegExp(`^\\*\\*${guarantee}\\*\\*`, 'm')],
        ['<ScenarioFigure>', new RegExp(`<ScenarioFigure scenario="${id}" `)],
        ['<Exercise>', new RegExp(`<Exercise id="${id}" />`)],
        ['<Sources>', /<Sources>\s+- /],
      ]);
      expect(text).not.toMatch(/<(LiveExample|Predict|YouWillLearn|Recap)\b/);
    });

    it('is short, has the title of its exercise, and leaves the incident report to the task', () => {
      const prose = withoutCode(text).replace(/<Sources>[\s\S]*|<[^>]*>/g, '');
      expect(prose.split(/\s+/).length, 'words before the sources').toBeLessThan(130);
      expect(text).toContain(`\ntitle: '${readExerciseMetadata(id, repoRoot).title}'\n`);
      expect(text).toMatch(/^description: \S.{20,}/m);
      expect(readStub(id, repoRoot)).toContain('# **Incident report.**');
    });
  });
});

// A renamed course has no pages of ours. `npm run check:content` checks its links.
describe.skipIf(ownPages.length === 0)('internal links', () => {
  const headings = new Map<string, Set<string>>();
  const anchorsOf = (file: string) => {
    const slugger = new GithubSlugger();
    const texts = omitDisabledLines(read(file)).matchAll(/^#{1,6} (.+?)(?:\s*\{#([\w-]+)\})?$/gm);
    const examples = read(file).matchAll(/<LiveExample [^>]*\bid="(.+?)"/g);
    if (!headings.has(file))
      headings.set(
        file,
        new Set([
          ...[...texts].map(([, title, id]) => id ?? slugger.slug(title!.replace(/[`*_]/g, ''))),
          ...[...examples].map(([, id]) => id!),
        ]),
      );
    return headings.get(file)!;
  };

  const sectionOf = (url: string) => url.split('/')[1];
  const sections = new Set(pages.map(lessonPath).map(sectionOf));

  /** A link names a file or a URL. The site's build checks the URLs that aren't those of pages, such as `/lab/`. */
  function fileOfLink(path: string, from: string): string | undefined {
    if (path === '') return from;
    if (/\.\w+$/.test(path)) {
      if (path.startsWith('/')) return undefined;
      // Docusaurus also looks for a page in `docs` and in the repository root.
      const files = [dirname(from), 'docs', '.'].map((folder) => posix.join(folder, decodeURI(path)));
      return (!path.startsWith('.') && files.find((file) => pages.includes(file))) || files[0];
    }
    const url = posix.resolve(lessonPath(from), decodeURI(path)).replace(/\/?$/, '/');
    if (!sections.has(sectionOf(url))) return undefined;
    return pages.find((page) => lessonPath(page) === url) ?? url;
  }

  it.each(ownPages)('of %s lead somewhere', (file) => {
    for (const [, target] of withoutCode(read(file)).matchAll(/\]\(([^)\s:?]+)\)/g)) {
      const [path, anchor] = target!.split('#') as [string, string | undefined];
      const destination = fileOfLink(path, file);
      if (destination === undefined) continue;
      expect(
        existsSync(`${repoRoot}/${destination}`),
        `${file} links to ${target}, which doesn’t exist`,
      ).toBe(true);
      // Components and the glossary add anchors, so the build checks those of a URL. It also checks those of a
      // company's page, whose headings can have Markdown that `anchorsOf` doesn't parse.
      if (anchor !== undefined && ownPages.includes(destination) && /^$|\.mdx?$/.test(path))
        expect([...anchorsOf(destination)], `${target} in ${file}`).toContain(anchor);
    }
  });
});
