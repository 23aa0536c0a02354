import type { Time } from '../../sim/index.ts';

/** A ready-made scenario from src/systems/raft/scenarios. Its first comment says what to watch for. */
export interface LabPreset {
  readonly id: string;
  readonly title: string;
  /** What happens, and what the learner can try. */
  readonly watch: string;
  readonly text: string;
  /** The time at which it opens. */
  readonly at: Time;
}

/**
 * The presets in menu order, each with the simulated time at which it opens, such as just after a crash. The
 * first is the default.
 */
const openingTimes = {
  'leader-crash': 565,
  'split-vote': 105,
  'isolated-leader': 643,
  'divergent-logs': 700,
  'figure-8': 225,
  'late-follower': 800,
  'membership-change': 600,
  'slow-leader': 420,
} as const;

export type PresetId = keyof typeof openingTimes;
export const presetIds = Object.keys(openingTimes) as readonly PresetId[];

/**
 * Parses a `.scenario` file's title and first comment.
 *
 * @throws Error if either is missing
 */
export function parsePreset(id: string, text: string): LabPreset {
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
  return { id, title, watch, text, at: openingTimes[id as PresetId] };
}
