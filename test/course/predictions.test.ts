import { expect, it } from 'vitest';
import { importDemos } from './figure-definitions.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { ownPages } from './house-style.ts';

const demos = await importDemos();

const inDemos = Object.entries(demos).flatMap(([name, { prediction }]) =>
  prediction ? [{ name: `the demo ${name}`, ids: prediction.answers.map(({ id }) => id) }] : [],
);

const inLessons = ownPages.flatMap((file) =>
  [...readText(`${repoRoot}/${file}`).matchAll(/<Predict\s+id="([^"]+)"(.*?)<\/Predict>/gs)].map(
    ([, id, body]) => ({
      name: `${file}#${id}`,
      ids: [...body!.matchAll(/<Choice\s+id="([^"]+)"/g)].map(([, id]) => id!),
    }),
  ),
);

// A learner's choice is stored as its ID.
it.each([...inDemos, ...inLessons])('the answers in $name have distinct IDs', ({ ids }) => {
  expect(ids.length).toBeGreaterThan(1);
  expect(ids).toEqual([...new Set(ids)]);
});
