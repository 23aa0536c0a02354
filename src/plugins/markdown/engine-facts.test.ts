import { expect, it } from 'vitest';
import { facts } from '../../../docs/engines/facts.ts';
import { isRenamed, ownPages } from '../../../test/course/house-style.ts';
import { lessonFiles } from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { expandFactTags } from './engine-facts.ts';

it('a table has a row for each engine, the month of the oldest check, and the sources', () => {
  const [head, , first] = expandFactTags(
    '<Facts about="acknowledges a write when | a cluster-wide power failure loses" />',
  ).split('\n');
  expect(head).toMatch(
    /^\| \w+ 20\d\d \| acknowledges a write when \| a cluster-wide power failure loses \| source \|$/,
  );
  expect(first).toBe(
    '| **etcd** | a majority has flushed it to disk | nothing | [API guarantees](https://etcd.io/docs/v3.6/learning/api_guarantees/), version 3.6 |',
  );
});

it('an inline fact links to its source, and an unknown one is rejected', () => {
  expect(expandFactTags('Set <Fact engine="NATS JetStream" about="setting that syncs first" />.')).toBe(
    'Set [`sync_interval: always`](https://docs.nats.io/reference/config/jetstream/sync_interval "NATS JetStream: run with 2.15.1").',
  );
  expect(() => expandFactTags('<Fact engine="Redis" about="acknowledges a write when" />')).toThrow('Redis');
});

it('every fact names the version that somebody has run or read about', () => {
  const versions = Object.values(facts)
    .flatMap((column) => Object.values(column))
    .map(({ version }) => ('tested' in version ? version.tested : version.documented));
  for (const version of versions) expect(version).toMatch(/^(\d[\d.-]*\d|all versions|apps\/v1)$/);
});

it.skipIf(isRenamed)('every fact is used in a lesson', () => {
  const lessons = lessonFiles(repoRoot).map((file) => expandFactTags(readText(`${repoRoot}/${file}`)));
  const unused = Object.values(facts)
    .flatMap((column) => Object.values(column))
    .filter(({ text, source }) => {
      const shown = expandFactTags(text);
      return !lessons.some(
        (text) => text.includes(`| ${shown} |`) || text.includes(`[${shown}](${source.url} "`),
      );
    });
  expect(unused).toEqual([]);
});

it('lessons state default settings only through sourced facts', () => {
  const plain = ownPages.flatMap((file) =>
    readText(`${repoRoot}/${file}`)
      .replace(/<Sources>[\s\S]*|```[\s\S]*?```/g, '')
      .split(/(?<!:)\n\n/)
      .filter((paragraph) => /\bdefaults?\b/i.test(paragraph) && !paragraph.includes('<Fact'))
      .map((paragraph) => `${file}: ${paragraph}`),
  );
  expect(plain).toEqual([]);
});
