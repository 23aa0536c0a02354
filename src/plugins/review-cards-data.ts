import type { Plugin } from '@docusaurus/types';
import { readDecks, readCardSolutions } from '../features/review/read-cards.ts';
import { root } from '../lib/node/repo-root.ts';
import { lazyDataHooks, lazyDataPlaceholder } from './lazy-assets.ts';

const data = { decks: readDecks, 'wrong-answers': (root: string) => readCardSolutions(root) } as const;

/** Generates the review cards, which only `/review/` loads. */
export default function reviewPlugin(): Plugin {
  return {
    name: 'lockstep-review',
    ...lazyDataHooks('lockstep-review', 'test/exercises', (id) =>
      JSON.stringify(data[id as keyof typeof data](root)),
    ),
    async contentLoaded({ actions }) {
      for (const id of Object.keys(data))
        await actions.createData(`${id}.lazy.json`, lazyDataPlaceholder(id));
    },
  };
}
