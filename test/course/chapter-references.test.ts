/** A link to a disabled chapter becomes text. That suits a term, but not a sentence that sends the reader there. */
import { posix } from 'node:path';
import { expect, it } from 'vitest';
import { chapterFolders, withoutNumber } from '../../src/catalogue/catalogue.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { omitDisabledLines } from '../../src/plugins/navigation/disabled-pages.ts';
import { ownPages } from './house-style.ts';

/** The settings don't allow the capstone without these. */
const capstoneNeeds = ['state-machines', 'raft'];

it.each(chapterFolders(repoRoot))('without %s, no page sends the reader there', (folder) => {
  const [id, number] = [withoutNumber(folder), parseInt(folder)];
  const references = ownPages.flatMap((file) => {
    const own = file.split('/')[1]!;
    if ([folder, 'adapting'].includes(own) || (own === '09-capstone' && capstoneNeeds.includes(id)))
      return [];
    const neighbor = { 1: 'next', '-1': 'previous' }[number - parseInt(own)];
    const pointers = [
      ...(id === 'capstone' ? [/\bcapstone\b/] : []),
      new RegExp(`\\b(chapters?|lessons?) (\\d+ (to|and) )?${number}\\b|${neighbor ?? '(?!)'} chapter`, 'i'),
      /\b([Ss]ee|seen|read|subject of|chapter|lesson)( \w+)? LINK|LINK (explains|shows|covers|describes|used)|\| LINK \|$/,
    ];
    return omitDisabledLines(readText(`${repoRoot}/${file}`), (needed) => needed.split(/[:/]/).includes(id))
      .replace(/<Sources>[\s\S]*?<\/Sources>/, '')
      .replace(/\[[^\]]*\]\(([^)]*)\)/g, (link, url: string) =>
        posix.join(file, '..', url).startsWith(`docs/${folder}/`) &&
        !/\b(chapter|lesson) \d|the capstone/i.test(link)
          ? 'LINK'
          : link,
      )
      .split('\n')
      .filter((line) => pointers.some((pointer) => pointer.test(line)))
      .map((line) => `${file}: ${line}`);
  });
  expect(references, `Put each reference in <Needs chapter="${id}">`).toEqual([]);
});

it('a part of a line is shown only with all of its chapters', () => {
  const text = 'One.<Needs chapter="raft events"> Two.</Needs><Needs chapter="raft"> Three.</Needs>';
  expect(omitDisabledLines(text, () => false)).toBe('One. Two. Three.');
  expect(omitDisabledLines(text, (needed) => needed === 'events')).toBe('One. Three.');
});

it('reads <Needs> with either kind of quotes, and leaves it alone in code', () => {
  const code = '```mdx\n<Needs chapter="raft">Two.</Needs>\n```\n';
  expect(omitDisabledLines(`<Needs chapter='raft'>One.</Needs>\n${code}`, () => true)).toBe(`\n${code}`);
});
