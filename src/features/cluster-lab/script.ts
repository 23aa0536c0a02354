import type { Moment } from '../../figures/playhead.ts';
import type { Intervention, Recording, Scenario, Script, ScriptLine } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { stepCountAt } from './moment.ts';

/** A scenario, its recording, and the moment of a manual action. */
export type Done = { readonly scenario: Scenario; readonly recording: Recording; readonly moment: Moment };

/** Inserts an action into the script, and keeps the lines that are planned for later. */
export function amend({ scenario, recording, moment }: Done, what: readonly Intervention[]): Scenario {
  const { past, later } = divide(scenario.script, recording, moment, true);
  const planned = later.filter(({ event }) => event === undefined);
  return { ...scenario, script: [...past, ...linesOf(recording, moment, what), ...planned] };
}

/**
 * Starts another future: keeps what has happened up to the moment, and removes the lines that were planned for later.
 */
export function branch({ scenario, recording, moment }: Done, what: readonly Intervention[]): Scenario {
  const { past } = divide(scenario.script, recording, moment, false);
  return { ...scenario, script: [...past, ...linesOf(recording, moment, what)] };
}

/**
 * The script for another seed or other rules. The events will be different, so manual actions keep only their times.
 */
export const byTimeAlone = (script: Script): Script =>
  script.map(({ at, do: what }) => ({ at, do: what })).sort((one, other) => one.at - other.at);

const linesOf = (recording: Recording, moment: Moment, what: readonly Intervention[]): ScriptLine[] =>
  what.map((each) => ({
    at: Math.floor(moment.time),
    event: stepCountAt(recording, moment),
    do: each,
  }));

/**
 * Divides a script into the lines before and after a moment. Lines at time 0 set up the run, and always count as past.
 *
 * @param here whether manual actions at exactly this moment count as past, or are removed
 */
function divide(script: Script, recording: Recording, moment: Moment, here: boolean) {
  const { marks } = recording;
  const happened = stepCountAt(recording, moment);
  const goesOn = moment.event > marks[happened]!.events;
  // At any given time, the lines of the script run before everything else.
  let atOnce = happened + 1 - partitionPoint(marks, ({ at }) => at < moment.time);
  const isPast = ({ at, event }: ScriptLine): boolean => {
    if (event !== undefined)
      return event < happened || (event === happened && at <= moment.time && (here || goesOn));
    return at === 0 || at < moment.time || (at === moment.time && atOnce-- > 0);
  };
  const past: ScriptLine[] = [];
  const later: ScriptLine[] = [];
  for (const line of script) (isPast(line) ? past : later).push(line);
  return { past, later };
}
