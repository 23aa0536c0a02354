import {
  printScenario,
  runScenario,
  shrinkInSteps,
  tellScript,
  describeShrunk,
  type RunViolation,
  type Scenario,
  type Shrunk,
  type Steps,
  type System,
  type World,
} from '../../../sim/index.ts';
import { labAddress, labHash } from '../lab-link.ts';
import { fewestServers } from '../setup.ts';

/**
 * A trial has a few hundred events. If each message caused two more, there would soon be millions, which would take too
 * long.
 */
export const mostEvents = 5_000;
/**
 * How often a failing run may be repeated to find a shorter one. Someone is waiting for the result, perhaps on a slow
 * machine.
 */
const enough = { runs: 150, events: mostEvents, fewest: fewestServers };
/** How many of the last script lines are shown if the script was not shortened. */
const most = 20;

/** An invariant was broken. Removes one script line after another, as long as the run still fails in the same way. */
export function* tellBroken(
  system: System,
  world: World,
  failure: RunViolation,
  again: string,
): Steps<string> {
  const shrunk = yield* shortest(system, scenarioOf(world), failure);
  if (!shrunk)
    return `With seed ${world.trace().seed}: ${failure.sentence} This didn’t happen again when the run was repeated, so the program is not deterministic.`;
  yield;
  const { trace, world: after } = runScenario(system, shrunk.scenario);
  return [
    ...describeShrunk(shrunk),
    ...whereToLook(shrunk.scenario, trace.events.length, after.now, again),
  ].join('\n');
}

/**
 * If its lines have only times, a script can lose some of them without moving the others. Lines that are placed by
 * event numbers would shift. A line that came after all events of a time then runs before the events of the next.
 */
function* shortest(system: System, scenario: Scenario, { of }: RunViolation): Steps<Shrunk | null> {
  const script = scenario.script.map(({ at, event, do: what }) =>
    event === undefined ? { at, do: what } : { at: at + 1, do: what },
  );
  const until = scenario.until! + 1;
  const shrunk = yield* shrinkInSteps(system, { ...scenario, script, until }, enough);
  return shrunk?.failure.of === of ? shrunk : yield* shrinkInSteps(system, scenario, enough);
}

/**
 * Something that should have happened did not. The script is not shortened, because with fewer lines it might not
 * happen for other reasons.
 */
export function tellLacking(world: World, sentence: string, again: string): string {
  const scenario = scenarioOf(world);
  const told = tellScript(scenario.script);
  const left = told.length - most;
  return [
    `With seed ${scenario.seed}: ${sentence}`,
    ...(told.length === 0 ? [] : [left > 0 ? `Steps (the first ${left} are omitted):` : 'Steps:']),
    ...told.slice(-most),
    ...whereToLook(scenario, world.recorded, world.now, again),
  ].join('\n');
}

const scenarioOf = (world: World): Scenario => {
  const { seed, script } = world.trace();
  return { title: '', system: 'raft', seed, nodes: world.nodes, script, until: world.now };
};

const whereToLook = (scenario: Scenario, event: number, time: number, again: string): string[] => [
  again,
  `Open in the cluster lab: ${labAddress}${labHash({ scenario: printScenario(scenario), event, time, own: true })}`,
];
