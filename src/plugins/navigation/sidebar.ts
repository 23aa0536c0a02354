import type { PluginOptions } from '@docusaurus/plugin-content-docs';
import type { FrontMatter } from '../../catalogue/metadata.ts';
import { escapeMarkup } from '../../lib/text/escape-markup.ts';
import { numberPrefix, withoutPageFileName } from '../../lib/text/page-file-names.ts';
import {
  chapterFolders,
  withoutNumber,
  pageFields,
  readChapterFrontMatter,
} from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';

type Generator = PluginOptions['sidebarItemsGenerator'];
type Item = Awaited<ReturnType<Generator>>[number];

const heading = (text: string): Item => ({
  type: 'html',
  value: escapeMarkup(text),
  className: 'sidebar-part',
  defaultStyle: true,
});

/** `docs/03-raft/04-log-replication/index.mdx` → `3.4`, and `docs/03-raft/index.mdx` → `3`. Empty for a page without a number. */
export function sectionNumberOf(file: string): string {
  const page = file.replace(/^.*?docs\//, 'docs/');
  const names = withoutPageFileName(page).split('/').slice(1);
  const numbers = names.map((name) => Number(numberPrefix.exec(name)?.[1]));
  if (numbers.includes(NaN) || !/^docs\/.*\//.test(page)) return '';
  const { sidebar_position = numbers.at(-1) } = pageFields(page, repoRoot);
  // The number would be out of order.
  if (numbers.length > 1 && sidebar_position !== numbers.at(-1)) return '';
  return [readChapterFrontMatter(names[0]!, repoRoot).chapter_number ?? numbers[0], ...numbers.slice(1)].join(
    '.',
  );
}

/** Keeps each chapter at the place and the URL that its folder gives it. One without a page gets a generated one. */
function withChapters({
  categoriesMetadata,
  docs,
}: Pick<Parameters<Generator>[0], 'categoriesMetadata' | 'docs'>) {
  const categories = { ...categoriesMetadata };
  for (const folder of chapterFolders(repoRoot)) {
    const { link, ...category } = { ...categories[folder], position: parseInt(folder) };
    const { title } = readChapterFrontMatter(folder, repoRoot);
    categories[folder] = docs.some(({ source }) => withoutPageFileName(source) === `@site/docs/${folder}`)
      ? category
      : {
          ...category,
          label: `${category.position}. ${title}`,
          link: {
            title,
            ...(link?.type === 'generated-index' && link),
            type: 'generated-index',
            slug: `/${withoutNumber(folder)}/`,
          },
        };
  }
  return categories;
}

/** The sidebar that Docusaurus generates from the folders, with numbers and with a heading above each part of the course. */
export const generateNumberedSidebar: Generator = async ({ defaultSidebarItemsGenerator, ...options }) => {
  options.categoriesMetadata = withChapters(options);
  const docOf = (id: string) => options.docs.find((doc) => doc.id === id)!;
  // A lesson's folder is still a category here. Docusaurus later turns it into a link with the same label.
  const lesson = (item: Item): Item => {
    const page = item.type === 'category' ? item.link : item;
    if (page?.type !== 'doc' || (item.type !== 'category' && item.type !== 'doc')) return item;
    const { source, title } = docOf(page.id);
    return { ...item, label: `${sectionNumberOf(source)} ${item.label ?? title}`.trim() };
  };
  // That page is for the course's owner, who finds it in the README and the guide.
  const docs = options.docs.filter(({ id }) => id !== 'adapting/index');
  const items = await defaultSidebarItemsGenerator({ ...options, docs });
  const chapterPageOf = (item: Item) => {
    const page = item.type === 'category' && item.link?.type === 'doc' ? docOf(item.link.id) : undefined;
    return page && sectionNumberOf(page.source) !== '' ? page : undefined;
  };
  const isClosingPage = (item: Item) =>
    item.type === 'category' && item.link?.type === 'doc' && item.link.id === 'finish/index';
  let currentPart: string | undefined;
  return items.flatMap((item): Item[] => {
    const page = chapterPageOf(item);
    if (isClosingPage(item)) return [item, heading('Reference')];
    if (!page || item.type !== 'category') return [item];
    const { part = currentPart } = page.frontMatter as Partial<FrontMatter>;
    const above = part === currentPart ? [] : [heading(part!)];
    currentPart = part;
    return [
      ...above,
      { ...item, label: `${sectionNumberOf(page.source)}. ${item.label}`, items: item.items.map(lesson) },
    ];
  });
};
