import type { Plugin } from '@docusaurus/types';
import { codeCards, earlierReviewCards } from '../../features/course/core-review.ts';
import chosen from '../../features/review/chosen.json' with { type: 'json' };
import { questionGenerators } from '../../features/review/question-generators.ts';
import { readDecks, readSimulatableBuggySolutions } from '../../features/review/read-cards.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { lazyJsonPluginHooks, lazyDataPlaceholder } from '../bundler/lazy-assets.ts';

/** A generated question needs its exercise's deck, even if that has no code card. */
export const readReviewPageDecks = (root: string) =>
  readDecks(root, [...chosen, ...questionGenerators.map(({ id }) => id)]);

const data = {
  decks: readReviewPageDecks,
  'card-ids': (root: string) =>
    [...readDecks(root).flatMap(({ cards }) => cards), ...questionGenerators].map(({ id }) => id),
  'core-decks': (root: string) => readDecks(root, [...new Set([...codeCards, ...earlierReviewCards])]),
  'wrong-answers': (root: string) => readSimulatableBuggySolutions(root),
} as const;

/** Generates the review cards, which only `/review/` and the core module's final review load, and the list of their IDs. */
export default function reviewPlugin(): Plugin {
  return {
    name: 'lockstep-review',
    ...lazyJsonPluginHooks('lockstep-review', 'test/exercises', (id) =>
      JSON.stringify(data[id as keyof typeof data](repoRoot)),
    ),
    async contentLoaded({ actions }) {
      for (const id of Object.keys(data))
        await actions.createData(`${id}.lazy.json`, lazyDataPlaceholder(id));
    },
  };
}
