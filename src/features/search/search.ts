import MiniSearch from 'minisearch';
import { stemmer } from 'stemmer';
import { correctSpelling } from './spelling.ts';

/** An entry in the search index: a lesson, a section, an exercise or a glossary term. */
export interface SearchEntry {
  /** Its URL, relative to the base URL. */
  readonly path: string;
  readonly title: string;
  /** The title of the lesson that contains it. */
  readonly lessonTitle?: string;
  /** A search for exactly one of these names ranks it first. */
  readonly names?: readonly string[];
  /** Other topics that it covers. */
  readonly keywords?: readonly string[];
  /** Synonyms that engineers search for, but that the course doesn't use. */
  readonly synonyms?: readonly string[];
  readonly text: string;
  /** Lines of its code. Only their identifiers are searched, so that code doesn't affect a search for words. */
  readonly code?: readonly string[];
}

export interface SearchHit extends Omit<SearchEntry, 'synonyms'> {
  /** The synonym that matched, if any. */
  readonly synonym?: string;
  /** Whether a word matches the query, for highlighting. */
  readonly isMatch: (word: string) => boolean;
}

export interface SearchResult {
  /** Best first. */
  readonly hits: readonly SearchHit[];
  /** The corrected query, if the original had a typo or a word that isn't in the index. */
  readonly correctedQuery?: string;
}

/** The index's file name, relative to the base URL. */
export const searchIndexFileName = 'search-index.json';

const maxHits = 12;

/** “AppendEntries” and “time-out” are two words each. */
const wordsIn = (text: string): readonly string[] =>
  text
    .replace(/(?<=\p{Ll})(?=\p{Lu})/gu, ' ')
    .toLowerCase()
    .match(/[\p{L}\p{N}]+/gu) ?? [];

/** Names such as `commitSync` and `BACK_PRESSURED`, which can't be mistaken for ordinary words. */
export const identifiersIn = (text: string): readonly string[] =>
  text.match(/\w+/g)?.filter((word) => /[a-z][A-Z]|[A-Za-z]_[A-Za-z]/.test(word)) ?? [];

/** The stem matches other forms ("elected" for "election"), and the word itself allows prefix matches. */
const formsOf = (word: string) => [...new Set([word, stemmer(word)])];

/** The same for “pre-vote”, “PreVote” and “prevotes”. */
const keyOf = (words: readonly string[]) => words.map(stemmer).join('');

/** Client-side full-text search (MiniSearch), with boosts for exact names and typo correction. */
export function createSearch() {
  const entries = new Map<string, SearchEntry>();
  /** By a name's key: its words, and its boost for each entry's path. */
  const names = new Map<
    string,
    { readonly words: readonly string[]; readonly weights: Map<string, number> }
  >();
  const known = new Set<string>();
  const identifiers = new Set<string>();
  const index = new MiniSearch<SearchEntry>({
    idField: 'path',
    fields: ['title', 'names', 'keywords', 'synonyms', 'lessonTitle', 'text'],
    tokenize: (text) => text.match(/[\p{L}\p{N}]+(?:[-_.][\p{L}\p{N}]+)*/gu) ?? [],
    processTerm(token) {
      const words = wordsIn(token);
      // Some people write "time-out" as one word.
      const all = words.length > 1 ? [...words, words.join('')] : words;
      for (const word of all) known.add(word);
      return all.flatMap(formsOf);
    },
  });

  async function add(all: readonly SearchEntry[]): Promise<void> {
    for (const entry of all) {
      entries.set(entry.path, entry);
      const { title, names = [], keywords = [], synonyms = [], code = [] } = entry;
      for (const identifier of code.flatMap(identifiersIn)) identifiers.add(identifier);
      // These boosts outweigh any full-text score.
      for (const name of [title, ...keywords, ...synonyms]) addName(entry, name, 1e4);
      for (const name of names) addName(entry, name, 1e8);
    }
    // Index in chunks, so that the page stays responsive.
    await index.addAllAsync(all, { chunkSize: 20 });
  }

  function addName({ path }: SearchEntry, name: string, weight: number): void {
    const words = wordsIn(name);
    const key = keyOf(words);
    if (!names.has(key)) names.set(key, { words, weights: new Map() });
    names.get(key)!.weights.set(path, weight);
  }

  function find(query: string): SearchResult {
    const result = findInText(query);
    const textHits = result.correctedQuery ? [] : result.hits;
    // `consumer.commitSync()` is a search for `commitSync`.
    const typed = query.trim().replace(/^(\w*\.)+|\(\)?$/g, '');
    // Case matters if the text has a match, or “timeout” would be a search for `timeOut`.
    const identifier = identifiers.has(typed)
      ? typed
      : textHits.length === 0 && [...identifiers].find((each) => each.toLowerCase() === typed.toLowerCase());
    if (!identifier) return result;

    const isMatch = (text: string) => text.includes(identifier) && identifiersIn(text).includes(identifier);
    const exactHits = [...textHits, ...entries.values()].flatMap((entry) => {
      const text = [entry.text, ...(entry.code ?? [])].find(isMatch);
      return text === undefined ? [] : [{ ...entry, text, isMatch }];
    });
    // A term's own page stays first.
    const termHits = names.has(keyOf(wordsIn(query))) ? textHits.slice(0, 1) : [];
    const paths = new Set([...termHits, ...exactHits, ...textHits].map(({ path }) => path));
    const hits = [...exactHits, ...textHits];
    return { hits: [...paths].slice(0, maxHits).map((path) => hits.find((hit) => hit.path === path)!) };
  }

  function findInText(query: string): SearchResult {
    const typed = wordsIn(query);
    const name = names.get(keyOf(typed));
    if (name) {
      const hits = searchWords(name.words);
      const [first] = hits;
      // For a synonym, also search for the course's own term.
      const synonymHits =
        first?.synonym && first.names?.includes(first.title) ? searchWords(wordsIn(first.title)) : [];
      const more = synonymHits.filter(({ path }) => hits.every((hit) => hit.path !== path));
      return { hits: [...hits, ...more].slice(0, maxHits) };
    }
    // An all-caps query is an abbreviation, not a prefix.
    const prefix = /\p{Ll}/u.test(query) ? typed.at(-1) : undefined;
    const isKnown = (word: string) =>
      formsOf(word).some((form) => known.has(form)) ||
      (word === prefix && [...known].some((other) => other.startsWith(word)));
    const nameWords = [...names.values()].flatMap(({ words }) => words);
    const corrected = typed.map((word) => (isKnown(word) ? word : correctSpelling(word, nameWords)));
    const rest = typed.filter(isKnown);
    for (const words of rest.length > 1 ? [corrected, rest] : [corrected]) {
      const hits = searchWords(words, prefix);
      if (hits.length > 0)
        return { hits, ...(words.join() !== typed.join() && { correctedQuery: words.join(' ') }) };
    }
    return { hits: [] };
  }

  /**
   * Finds the entries that contain all of these words, or whose name is among them.
   *
   * @param prefix one of the words, which also matches as a prefix
   */
  function searchWords(words: readonly string[], prefix?: string): readonly SearchHit[] {
    const weights = names.get(keyOf(words))?.weights;
    const keys = (weights ? [words] : phrasesOf(words)).map(keyOf);
    return index
      .search(words.join(' '), {
        tokenize: (text) => text.split(' '),
        processTerm: formsOf,
        prefix: (term) => term === prefix && term.length > 3,
        boost: { names: 8, title: 6, keywords: 4, synonyms: 4 },
        boostDocument: (path) => weights?.get(path) ?? 1,
        filter: ({ id, queryTerms }) =>
          keys.some((key) => names.get(key)?.weights.has(id)) ||
          words.every((word) => formsOf(word).some((form) => queryTerms.includes(form))),
      })
      .slice(0, maxHits)
      .map(({ id, terms }) => {
        const entry = entries.get(id)!;
        return {
          ...entry,
          synonym: entry.synonyms?.find((name) => keys.includes(keyOf(wordsIn(name)))),
          isMatch: (word) =>
            wordsIn(word)
              .flatMap(formsOf)
              .some((form) => terms.includes(form)),
        };
      });
  }

  return { add, find };
}

/** All contiguous subsequences of the words. */
const phrasesOf = (words: readonly string[]) =>
  words.flatMap((_, from) => words.slice(from).map((_, more) => words.slice(from, from + more + 1)));
