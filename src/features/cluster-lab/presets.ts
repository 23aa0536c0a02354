import type { Time } from '../../sim/index.ts';

/** A prepared run: a file of src/systems/raft/scenarios, whose first comment says what to watch. */
export interface Preset {
  readonly id: string;
  readonly title: string;
  /** What happens, and what the reader can do. */
  readonly watch: string;
  readonly text: string;
  /** The time at which it opens. */
  readonly at: Time;
}

/**
 * The presets in the order of the menu, each with its most interesting time, such as just before a crash, or two leaders at the
 * same time. The lab opens with the first.
 */
const openings = {
  'leader-crash': 555,
  'split-vote': 105,
  'isolated-leader': 643,
  'divergent-logs': 700,
  'figure-8': 224,
  'late-follower': 800,
  'membership-change': 600,
  'slow-leader': 420,
} as const;

export type PresetId = keyof typeof openings;
export const presetIds = Object.keys(openings) as readonly PresetId[];

/** @throws Error with a sentence, if the file has no title or no comment */
export function presetOf(id: string, text: string): Preset {
  const lines = text.split(/\r?\n/);
  const title = lines.find((line) => line.startsWith('scenario '))?.slice('scenario '.length);
  const first = lines.findIndex((line) => line.startsWith('#'));
  const comment = lines.slice(first).findIndex((line) => !line.startsWith('#'));
  const watch = lines
    .slice(first, first + comment)
    .map((line) => line.replace(/^#\s?/, ''))
    .join(' ');
  if (title === undefined || first < 0)
    throw new Error(`${id}.scenario needs a line “scenario …”, and below it a comment on what to watch.`);
  return { id, title, watch, text, at: openings[id as PresetId] };
}
