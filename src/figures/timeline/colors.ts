import type { NodeActivity } from './node-activity.ts';

const colorCount = 6;

/** The distinct commands of a run, in order of first appearance. */
export const distinctCommands = ({ entryChanges, requests }: NodeActivity): readonly string[] => [
  ...new Set(
    [
      ...requests.map(({ words }) => words),
      ...entryChanges.flatMap(({ cells }) => cells.flatMap(({ hue }) => hue ?? [])),
    ].filter((name) => !name.startsWith('term ')),
  ),
];

/**
 * The color number (1 to 6, for `data-hue`) of a term or a command, or undefined for an unknown command.
 * Colors never stand for roles. A term has the same color in every run, and commands get theirs in order of
 * appearance.
 *
 * @param name `term 3`, or one of `commands`
 */
export function hueOfTermOrCommand(
  commands: readonly string[],
  name: string | undefined,
): number | undefined {
  if (name === undefined) return undefined;
  const term = /^term (\d+)$/.exec(name)?.[1];
  const index = term === undefined ? commands.indexOf(name) : Number(term) - 1;
  return index < 0 && term === undefined ? undefined : ((index + colorCount) % colorCount) + 1;
}
