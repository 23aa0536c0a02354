import { facts, type Fact } from '../../../docs/engines/facts.ts';
import { attributeOf, replaceElements } from '../../lib/node/parse-markdown.ts';

/**
 * Expands tags with the sourced facts in docs/engines/facts.ts. `<Facts about="topic | another topic" />`
 * becomes a table with a row for each engine, and `<Fact engine="etcd" about="topic" />` becomes an inline
 * link to the source.
 *
 * @throws Error if a fact is missing
 */
export function expandFactTags(text: string): string {
  const withTables = replaceElements(text, 'Facts', (tag) => {
    const topics = attributeOf(tag, 'about')?.split(' | ');
    return topics && tableOf(topics);
  });
  return replaceElements(withTables, 'Fact', (tag) => {
    const [engine, about] = [attributeOf(tag, 'engine'), attributeOf(tag, 'about')];
    if (!engine || !about) return undefined; // An owner's component with the same name.
    const fact = factOf(engine, about);
    return `[${fact.text}](${fact.source.url} "${engine}: ${versionOf(fact)}")`;
  });
}

function tableOf(topics: readonly string[]): string {
  const engines = Object.keys(facts[topics[0]!] ?? {});
  const rows = engines.map((engine) => {
    const rowFacts = topics.map((about) => factOf(engine, about));
    const sources = new Set(
      rowFacts.map((fact) => `[${fact.source.title}](${fact.source.url}), ${versionOf(fact)}`),
    );
    return [`**${engine}**`, ...rowFacts.map(({ text }) => text), [...sources].join(', ')];
  });
  const days = engines.flatMap((engine) => topics.map((about) => factOf(engine, about).source.checkedOn));
  const head = [monthOf(days.toSorted()[0]!), ...topics, 'source'];
  return [head, head.map(() => '---'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
}

function factOf(engine: string, about: string): Fact {
  const fact = facts[about]?.[engine];
  if (!fact) throw new Error(`docs/engines/facts.ts does not say “${about}” of ${engine}.`);
  return fact;
}

/** Such as `run with 4.4.0`. */
const versionOf = ({ version }: Fact): string =>
  'tested' in version
    ? `run with ${version.tested}`
    : version.documented === 'all versions'
      ? version.documented
      : `version ${version.documented}`;

const monthOf = (day: string): string =>
  new Date(day).toLocaleDateString('en', { month: 'long', year: 'numeric', timeZone: 'UTC' });
