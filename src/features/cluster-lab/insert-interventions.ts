import type { Playhead } from '../../figures/playhead.ts';
import type { Intervention, Recording, Scenario, Script, ScriptLine } from '../../sim/index.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { stepCountAt } from './step-boundaries.ts';

/** A scenario, its recording, and the moment of a manual action. */
export type InterventionPoint = {
  readonly scenario: Scenario;
  readonly recording: Recording;
  readonly playhead: Playhead;
};

/** Inserts an action into the script, and keeps the lines that are scheduled for later. */
export function insertInterventions(
  { scenario, recording, playhead }: InterventionPoint,
  interventions: readonly Intervention[],
): Scenario {
  const { past, later } = splitScript(scenario.script, recording, playhead, true);
  const planned = later.filter(({ event }) => event === undefined);
  return { ...scenario, script: [...past, ...linesOf(recording, playhead, interventions), ...planned] };
}

/** Forks the run: keeps the script up to the moment, adds the action, and drops the later lines. */
export function forkScenarioWithInterventions(
  { scenario, recording, playhead }: InterventionPoint,
  interventions: readonly Intervention[],
): Scenario {
  const { past } = splitScript(scenario.script, recording, playhead, false);
  return { ...scenario, script: [...past, ...linesOf(recording, playhead, interventions)] };
}

/** Removes the event numbers from a script, so that it can run with a different seed or different rules. */
export const withoutEventNumbers = (script: Script): Script =>
  script.map(({ at, intervention }) => ({ at, intervention })).sort((one, other) => one.at - other.at);

const linesOf = (
  recording: Recording,
  playhead: Playhead,
  interventions: readonly Intervention[],
): ScriptLine[] =>
  interventions.map((each) => ({
    at: Math.floor(playhead.time),
    event: stepCountAt(recording, playhead),
    intervention: each,
  }));

/**
 * Splits a script into the lines before and after a moment. Lines at time 0 set up the run, and always count
 * as past.
 *
 * @param inclusive whether manual actions at exactly this moment count as past
 */
function splitScript(script: Script, recording: Recording, playhead: Playhead, inclusive: boolean) {
  const { marks } = recording;
  const stepCount = stepCountAt(recording, playhead);
  const isMidStep = playhead.event > marks[stepCount]!.events;
  // At any given time, the lines of the script run before everything else.
  let stepsAtThisTime = stepCount + 1 - partitionPoint(marks, ({ at }) => at < playhead.time);
  const isPast = ({ at, event }: ScriptLine): boolean => {
    if (event !== undefined)
      return event < stepCount || (event === stepCount && at <= playhead.time && (inclusive || isMidStep));
    return at === 0 || at < playhead.time || (at === playhead.time && stepsAtThisTime-- > 0);
  };
  const past: ScriptLine[] = [];
  const later: ScriptLine[] = [];
  for (const line of script) (isPast(line) ? past : later).push(line);
  return { past, later };
}
