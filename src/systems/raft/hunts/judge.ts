import {
  printScenario,
  runScenario,
  type CheckResult,
  type Scenario,
  type ScenarioRun,
} from '../../../sim/index.ts';
import { findBroken, labHash } from '../index.ts';
import { labAddress } from '../lab-link.ts';
import type { Hunt } from './hunt.ts';
import { huntSystemName, mostClients, systemOf } from './hunts.ts';
import { limits, readAnswer, type Flaw } from './read.ts';
import { retell } from './summarize-run.ts';

/** One run of an answer. */
interface Trial {
  readonly scenario: Scenario;
  readonly run: ScenarioRun;
  /** Names the guarantee, if one is violated. */
  readonly judgement: CheckResult<{ readonly promise: string }>;
}

/** An answer that can be run, in the cluster of the hunt and in the same cluster without the bug. */
export interface Judged {
  readonly hunted: Trial;
  readonly repaired: Trial;
}

/** Only the cluster with the bug violates a guarantee. */
export const isSolved = ({ hunted, repaired }: Judged): boolean =>
  hunted.judgement.kind === 'broken' && repaired.judgement.kind === 'kept';

/** Runs an answer in both clusters. Returns the flaw instead, if it cannot be run. */
export function judge(hunt: Hunt, text: string): Judged | Flaw {
  const scenario = readAnswer(hunt, text);
  if ('sentence' in scenario) return scenario;
  const hunted = tryOut(hunt, scenario, false);
  const repaired = tryOut(hunt, scenario, true);
  const busy = [hunted, repaired].find(isTooBusy);
  return busy
    ? {
        sentence: `This run is too large: ${limits.events} events by ${busy.run.world.now} ms. Send fewer requests, or end the run earlier.`,
      }
    : { hunted, repaired };
}

function tryOut(hunt: Hunt, answer: Scenario, isRepaired: boolean): Trial {
  const scenario = { ...answer, system: huntSystemName(hunt, isRepaired) };
  const run = runScenario(systemOf(hunt, isRepaired), scenario, { budget: limits.events });
  return { scenario, run, judgement: judgementOf(run) };
}

function judgementOf({ judgement, trace }: ScenarioRun): Trial['judgement'] {
  if (judgement.kind !== 'broken') return judgement;
  if (judgement.of === 'inTheEnd') return { ...judgement, promise: 'Linearizability' };
  return { ...judgement, promise: findBroken(trace)?.invariant ?? 'Simulator rules' };
}

const isTooBusy = ({ run }: Trial): boolean => run.world.events >= limits.events;

/** Why a scenario that can be run is not the answer: the cluster with the bug does not violate a guarantee. */
function flawOfHunted({ hunted, repaired }: Judged): Flaw | undefined {
  if (hunted.judgement.kind === 'broken') return undefined;
  if (hunted.judgement.kind === 'unknown')
    return {
      sentence: `The checker couldn’t decide whether this cluster violates a guarantee. ${inWords(hunted)}`,
    };
  if (repaired.judgement.kind === 'broken')
    return {
      sentence: `This scenario violates a guarantee only on the correct cluster, not on the buggy one. ${inWords(repaired)}`,
    };
  const { world } = hunted.run;
  const down = world.nodes.filter((node) => world.status(node) === 'down');
  const advice =
    2 * down.length >= world.nodes.length
      ? ` At the end, ${down.join(' and ')} ${down.length === 1 ? 'is' : 'are'} down. No cluster can respond without a majority, so that isn’t a bug. Restart a server.`
      : '';
  return {
    sentence: `No guarantee was violated in ${world.now} ms. ${retell(hunted.run.trace)}${advice}${wayToLab(hunted)}`,
  };
}

/** Why it is not the answer although the cluster violates a guarantee: it may do so without the bug. */
function flawOfRepaired({ repaired }: Judged): Flaw | undefined {
  if (repaired.judgement.kind === 'kept') return undefined;
  const what =
    repaired.judgement.kind === 'broken'
      ? 'This scenario also violates a guarantee on a correct cluster.'
      : 'The checker couldn’t decide whether this scenario violates a guarantee on a correct cluster.';
  return { sentence: `${what} ${inWords(repaired)}` };
}

/** Why a run did not keep every guarantee, or may not have. A correct cluster keeps them unless it has to remember too many clients. */
function inWords(trial: Trial): string {
  const { judgement, scenario } = trial;
  const promise = judgement.kind === 'broken' ? `${judgement.promise}: ` : '';
  const why = judgement.kind === 'kept' ? '' : judgement.sentence;
  const { script } = scenario;
  const clients = new Set(script.flatMap(({ do: what }) => (what.kind === 'request' ? [what.client] : [])));
  const advice =
    clients.size > mostClients
      ? ` The cluster keeps sessions for ${mostClients} clients, but your scenario has ${clients.size}. Use fewer clients.`
      : '';
  return `${promise}${why}${advice}${wayToLab(trial)}`;
}

/** The last line of a message. It opens a broken run at the event that broke it, and others at their beginning. */
function wayToLab({ scenario, run, judgement }: Trial): string {
  const moment = judgement.kind === 'broken' && {
    event: run.trace.events.length,
    time: run.world.now,
  };
  return `\nOpen in the cluster lab: ${labAddress}${labHash({ scenario: printScenario(scenario), ...moment })}`;
}

/** The tests of an answer to a hunt, in order. */
export interface Questions {
  /** What the stub asks for, if nothing is written yet. */
  readonly todo: string | undefined;
  /** Name → returns what is wrong. */
  readonly tests: Readonly<Record<string, () => Flaw | undefined>>;
}

export function questionsAbout(hunt: Hunt, text: string): Questions {
  let result: Judged | Flaw | undefined;
  const unless = (find: (judged: Judged) => Flaw | undefined) => () => {
    result ??= judge(hunt, text);
    return 'sentence' in result ? result : find(result);
  };
  return {
    todo: todoIn(text),
    tests: {
      'the buggy cluster violates a guarantee': unless(flawOfHunted),
      'a correct cluster keeps every guarantee': unless(flawOfRepaired),
    },
  };
}

/** The line “To do” of the stub, as long as no command is written. */
function todoIn(text: string): string | undefined {
  const isCommand = (line: string) => /^\s*(?!#|system\b|scenario\b|seed\b|until\b)\S/.test(line);
  return text.split('\n').some(isCommand) ? undefined : /^# To do: (.+)$/m.exec(text)?.[1];
}
