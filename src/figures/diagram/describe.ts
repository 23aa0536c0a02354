import type { LogCell, SectionRow, BoxSection } from './diagram.ts';
import type { BoxFrame, DiagramFrame, MessageFrame } from './frame.ts';
import { rectContains } from './geometry.ts';

/** "A", "A and B", "A, B and C". */
export const joinPhrases = (items: readonly string[]): string =>
  items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;

export const boxName = ({ boxes }: Pick<DiagramFrame, 'boxes'>, id: string): string =>
  boxes.find((box) => box.id === id)?.name ?? id;

/** A name inside a sentence: "Server 1" and "Client A", but "the read model". */
export const toNounPhrase = (name: string): string =>
  / (\d+|[A-Z])$/.test(name)
    ? name
    : `the ${name.replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())}`;

/**
 * Builds sentences for `Diagram.changes`. Subjects with the same predicate share a sentence. `(s)` and
 * `(y|ies)` mark verb endings that depend on the number of subjects: `['Server 2', 'store(s) entry 2.']`.
 */
export function groupIntoSentences(
  changes: readonly (readonly [subject: string, predicate: string])[],
): string[] {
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
      .replaceAll('(y|ies)', isPlural ? 'y' : 'ies');
    return `${isSame ? (isPlural ? 'They' : 'It') : joinPhrases(names)} ${conjugated}`;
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
      return `${name} consists of ${joinPhrases(inside.map((box) => box.name))}.`;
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
