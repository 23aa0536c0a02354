import { formatList } from '../../lib/text/format-list.ts';
import type { LogCell, SectionRow, BoxSection } from './diagram.ts';
import type { BoxFrame, DiagramFrame, MessageFrame } from './frame.ts';
import { rectContains } from './geometry.ts';
import type { SystemSnapshot } from './system-snapshot.ts';

export const boxName = ({ boxes }: Pick<DiagramFrame, 'boxes'>, id: string): string =>
  boxes.find((box) => box.id === id)?.name ?? id;

/** A name inside a sentence: "n1", "Replica 1" and "Client A", but "the read model". */
export const toNounPhrase = (name: string): string =>
  /\d| [A-Z]$/.test(name) ? name : `the ${name.replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())}`;

/**
 * Builds sentences for `Diagram.changes` about the nodes that are running in both snapshots. Nodes with the same
 * predicate share a sentence.
 *
 * @param predicatesOf what a node did between two of its states. `(s)` and `(plural|singular)` mark words that depend
 * on the number of nodes: `'store(s) entry 2 in (their|its) log.'`
 */
export function describeNodes<State>(
  nodes: readonly string[],
  before: SystemSnapshot,
  after: SystemSnapshot,
  predicatesOf: (old: State, now: State, node: string) => Iterable<string>,
  nameOf = (node: string) => node,
): string[] {
  const changes = nodes
    .filter((node) => before.isUp(node) && after.isUp(node))
    .flatMap((node) =>
      [...predicatesOf(before.state(node), after.state(node), node)].map(
        (predicate) => [nameOf(node), predicate] as const,
      ),
    );
  const predicates = [...new Set(changes.map(([, predicate]) => predicate))];
  const subjects = predicates.map((each) =>
    changes.flatMap(([subject, predicate]) => (predicate === each ? [subject] : [])),
  );
  return predicates.map((predicate, index) => {
    const names = subjects[index]!;
    const isPlural = names.length > 1;
    const isSame = subjects[index - 1]?.join() === names.join();
    const conjugated = predicate
      .replaceAll('(s)', isPlural ? '' : 's')
      .replace(/\(([\w’]+)\|([\w’]+)\)/g, isPlural ? '$1' : '$2');
    return `${isSame ? (isPlural ? 'They' : 'It') : formatList(names)} ${conjugated}`;
  });
}

export const sectionLabel = ({ label, storage }: BoxSection): string =>
  label ?? (storage === 'disk' ? 'Disk' : 'Memory');

export const rowText = (row: SectionRow | LogCell): string =>
  `${'index' in row ? `${row.index} ` : ''}${row.text}${row.isPending ? ' (pending)' : ''}`;

export const sectionTexts = ({ value, rows = [], cells = [] }: BoxSection): readonly string[] => [
  ...(value === undefined ? [] : [value]),
  ...[...rows, ...cells].map(rowText),
];

export const messageText = ({ text, isLost }: MessageFrame): string => `${text}${isLost ? ' (lost)' : ''}`;

/** The text alternative of a frame: one line for each box, arrow and message. */
export function describeFrame(frame: DiagramFrame): readonly string[] {
  const link = (from: string, to: string) => `from ${boxName(frame, from)} to ${boxName(frame, to)}`;
  return [
    ...frame.boxes.map(describeBox),
    ...frame.groups.map(({ name, wide }) => {
      const inside = frame.boxes.filter((box) => rectContains(wide, box.wide));
      return `${name} consists of ${formatList(inside.map((box) => box.name))}.`;
    }),
    ...frame.arrows.map(([from, to, label]) => `Arrow ${link(from, to)}${label ? `: ${label}` : ''}.`),
    ...frame.cuts.map(([from, to]) => `The link ${link(from, to)} is cut.`),
    ...frame.messages.map((each) => `On its way ${link(each.from, each.to)}: ${messageText(each)}.`),
  ];
}

const describeBox = ({ name, status, sections, runsSolution }: BoxFrame): string =>
  [
    `${name}${runsSolution ? ' (runs your code)' : ''}${status ? `: ${status}` : ''}.`,
    ...sections.map((section) => `${sectionLabel(section)}: ${sectionTexts(section).join('; ') || 'empty'}.`),
  ].join(' ');
