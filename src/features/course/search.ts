import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';
import { nearest } from './spelling.ts';

/** A place in the course: a lesson, a section or an exercise in it, or a term of the glossary. */
export interface Place {
  /** Its address below the base path. */
  readonly path: string;
  readonly title: string;
  /** The title of the lesson that it is in. */
  readonly below?: string;
  /** What it is called. A search for one of these names finds it first. */
  readonly names?: readonly string[];
  /** What else it is about. */
  readonly keywords?: readonly string[];
  /** What engineers look for when they need it, though the course does not use these words. */
  readonly asked?: readonly string[];
  readonly text: string;
}

export interface Hit extends Omit<Place, 'asked'> {
  /** What the reader asked for, if the place does not use these words. */
  readonly asked?: string;
  /** Whether a word of the place was looked for. */
  readonly isMeant: (word: string) => boolean;
}

export interface Finding {
  /** The best ones come first. */
  readonly hits: readonly Hit[];
  /** What was looked for, if not the query itself: it had a slip, or a word that the course does not have. */
  readonly instead?: string;
}

/** The file with all places, below the base path. */
export const searchIndex = 'search-index.json';

const most = 12;

/** “AppendEntries” and “time-out” are two words each. */
const wordsIn = (text: string): readonly string[] =>
  text
    .replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** The stem finds “elected” for “election”, and the word itself finds what begins like it. */
const formsOf = (word: string) => [...new Set([word, stemmer(word)])];

/** The same for “pre-vote”, “PreVote” and “prevotes”. */
const keyOf = (words: readonly string[]) => words.map(stemmer).join('');

/** Finds places by their names and their texts, without a server. */
export function createSearch() {
  const places = new Map<string, Place>();
  /** The key of a name → the words in it, and how much it says about each place that has it. */
  const names = new Map<
    string,
    { readonly words: readonly string[]; readonly weights: Map<string, number> }
  >();
  const known = new Set<string>();
  const index = new MiniSearch<Place>({
    idField: 'path',
    fields: ['title', 'names', 'keywords', 'asked', 'below', 'text'],
    tokenize: (text) => text.match(/[\p{L}\p{N}]+(?:[-_.][\p{L}\p{N}]+)*/gu) ?? [],
    processTerm(token) {
      const words = wordsIn(token);
      // Others write “time-out” as one word.
      const all = words.length > 1 ? [...words, words.join('')] : words;
      for (const word of all) known.add(word);
      return all.flatMap(formsOf);
    },
  });

  async function add(all: readonly Place[]): Promise<void> {
    for (const place of all) {
      places.set(place.path, place);
      const { title, names = [], keywords = [], asked = [] } = place;
      // These weights are higher than any score of a text.
      for (const name of [title, ...keywords, ...asked]) call(place, name, 1e4);
      for (const name of names) call(place, name, 1e8);
    }
    // In pieces, so that the page can answer meanwhile.
    await index.addAllAsync(all, { chunkSize: 20 });
  }

  function call({ path }: Place, name: string, weight: number): void {
    const words = wordsIn(name);
    const key = keyOf(words);
    if (!names.has(key)) names.set(key, { words, weights: new Map() });
    names.get(key)!.weights.set(path, weight);
  }

  function find(query: string): Finding {
    const typed = wordsIn(query);
    const name = names.get(keyOf(typed));
    if (name) {
      const hits = look(name.words);
      const [first] = hits;
      // Also the places that use the course's own term for it.
      const own = first?.asked && first.names?.includes(first.title) ? look(wordsIn(first.title)) : [];
      const more = own.filter(({ path }) => hits.every((hit) => hit.path !== path));
      return { hits: [...hits, ...more].slice(0, most) };
    }
    // An abbreviation is not the beginning of a word.
    const begun = /\p{Ll}/u.test(query) ? typed.at(-1) : undefined;
    const isKnown = (word: string) =>
      formsOf(word).some((form) => known.has(form)) ||
      (word === begun && [...known].some((other) => other.startsWith(word)));
    const ofNames = [...names.values()].flatMap(({ words }) => words);
    const meant = typed.map((word) => (isKnown(word) ? word : nearest(word, ofNames)));
    const rest = typed.filter(isKnown);
    for (const words of rest.length > 1 ? [meant, rest] : [meant]) {
      const hits = look(words, begun);
      if (hits.length > 0)
        return { hits, ...(words.join() !== typed.join() && { instead: words.join(' ') }) };
    }
    return { hits: [] };
  }

  /**
   * The places that have all of these words, or whose name is among them.
   *
   * @param begun one of the words, which may be the beginning of a longer one
   */
  function look(words: readonly string[], begun?: string): readonly Hit[] {
    const weights = names.get(keyOf(words))?.weights;
    const keys = (weights ? [words] : runsOf(words)).map(keyOf);
    return index
      .search(words.join(' '), {
        tokenize: (text) => text.split(' '),
        processTerm: formsOf,
        prefix: (term) => term === begun && term.length > 3,
        boost: { names: 8, title: 6, keywords: 4, asked: 4 },
        boostDocument: (path) => weights?.get(path) ?? 1,
        filter: ({ id, queryTerms }) =>
          keys.some((key) => names.get(key)?.weights.has(id)) ||
          words.every((word) => formsOf(word).some((form) => queryTerms.includes(form))),
      })
      .slice(0, most)
      .map(({ id, terms }) => {
        const place = places.get(id)!;
        return {
          ...place,
          asked: place.asked?.find((name) => keys.includes(keyOf(wordsIn(name)))),
          isMeant: (word) =>
            wordsIn(word)
              .flatMap(formsOf)
              .some((form) => terms.includes(form)),
        };
      });
  }

  return { add, find };
}

/** All runs of neighbouring words. */
const runsOf = (words: readonly string[]) =>
  words.flatMap((_, from) => words.slice(from).map((_, more) => words.slice(from, from + more + 1)));
