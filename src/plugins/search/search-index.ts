import { writeFileSync } from 'node:fs';
import { slug } from 'github-slugger';
import { searchIndexFileName, type SearchEntry } from '../../features/search/search.ts';
import { enabledTerms } from '../markdown/glossary.ts';
import { readPlainLessons } from './plain-text-lessons.ts';

/** Builds the search entries for all glossary terms, pages and sections. */
export const readSearchEntries = (siteMarkdownFormat?: string): readonly SearchEntry[] => [
  ...enabledTerms.map(({ term, forms = [], keywords = [], meaning }) => ({
    path: `/glossary/#${slug(term)}`,
    title: term,
    lessonTitle: 'Glossary',
    names: [term, ...forms],
    synonyms: keywords,
    text: meaning.replaceAll('`', ''),
  })),
  ...readPlainLessons(siteMarkdownFormat).flatMap(
    ({ path, title, term, description = '', keywords = [], parts }) => {
      const [top, ...others] = path === '/glossary/' ? parts.slice(0, 1) : parts;
      const page = [term, ...parts.map((part) => `${part.title} ${part.text}`)].join(' ').toLowerCase();
      const appearsOnPage = (keyword: string) => page.includes(keyword.toLowerCase());
      return [
        {
          path,
          title,
          names: term?.split(/, | and /),
          keywords: keywords.filter(appearsOnPage),
          synonyms: keywords.filter((keyword) => !appearsOnPage(keyword)),
          text: `${description}\n${top!.text}`,
          code: top!.code,
        },
        ...others.map(({ anchor, ...part }) => ({ path: path + anchor, lessonTitle: title, ...part })),
      ];
    },
  ),
];

/** Writes the file that the search box loads (src/components/ui/Search). */
export const writeSearchIndex = (folder: string, siteMarkdownFormat: string): void =>
  writeFileSync(`${folder}/${searchIndexFileName}`, JSON.stringify(readSearchEntries(siteMarkdownFormat)));
