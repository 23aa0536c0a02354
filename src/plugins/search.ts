import { writeFileSync } from 'node:fs';
import { slug } from 'github-slugger';
import { glossary } from '../../docs/glossary/terms.ts';
import { searchIndex, type Place } from '../features/course/search.ts';
import { plainLessons } from './plain-lessons.ts';

/** Everything that a search can find. */
export const readPlaces = (): readonly Place[] => [
  ...glossary.map(({ term, forms = [], keywords = [], meaning }) => ({
    path: `/glossary/#${slug(term)}`,
    title: term,
    below: 'Glossary',
    names: [term, ...forms],
    asked: keywords,
    text: meaning.replaceAll('`', ''),
  })),
  ...plainLessons().flatMap(({ path, title, term, description, keywords = [], parts }) => {
    const [top, ...others] = path === '/glossary/' ? parts.slice(0, 1) : parts;
    const page = [term, ...parts.map((part) => `${part.title} ${part.text}`)].join(' ').toLowerCase();
    const isSaid = (keyword: string) => page.includes(keyword.toLowerCase());
    return [
      {
        path,
        title,
        names: term?.split(/, | and /),
        keywords: keywords.filter(isSaid),
        asked: keywords.filter((keyword) => !isSaid(keyword)),
        text: `${description}\n${top!.text}`,
      },
      ...others.map(({ anchor, ...part }) => ({ path: path + anchor, below: title, ...part })),
    ];
  }),
];

/** Writes the file that the search box loads (src/components/ui/Search). */
export const writeSearchIndex = (folder: string): void =>
  writeFileSync(`${folder}/${searchIndex}`, JSON.stringify(readPlaces()));
