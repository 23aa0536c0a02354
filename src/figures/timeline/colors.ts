import type { NodeActivity } from './node-activity.ts';

const many = 6;

/** The commands of a run, in the order in which they come. */
export const commandsIn = ({ notes, requests }: NodeActivity): readonly string[] => [
  ...new Set(
    [
      ...requests.map(({ words }) => words),
      ...notes.flatMap(({ cells }) => cells.flatMap(({ hue }) => hue ?? [])),
    ].filter((name) => !name.startsWith('term ')),
  ),
];

/**
 * The number of the colour of a term or a command, for `data-hue`. A colour never means a role. A term has the same one in every run, and commands
 * have theirs in the order in which they come.
 */
export function hueOf(commands: readonly string[], name: string | undefined): number | undefined {
  if (name === undefined) return undefined;
  const term = /^term (\d+)$/.exec(name)?.[1];
  const nth = term === undefined ? commands.indexOf(name) : Number(term) - 1;
  return nth < 0 && term === undefined ? undefined : ((nth + many) % many) + 1;
}
