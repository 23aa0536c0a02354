import type { SomeFaults } from '../faults.ts';
import type { Script } from '../intervention.ts';
import { kept, type CheckResult } from '../check-result.ts';
import type { NodeId, Program } from '../program.ts';
import type { Time } from '../time.ts';
import { mostNames, type Trace } from '../trace/trace.ts';
import type { ClientOptions } from '../world/clients.ts';
import { WorldError } from '../world/errors.ts';
import type { World } from '../world/api.ts';
import { createWorld } from '../world/world.ts';
import type { Scenario } from './scenario.ts';

/** The programs that run together, and what must hold in each run. A scenario adds the seed and the script. */
export interface System<State = unknown, Message = unknown, Command = unknown, Reply = unknown> {
  readonly nodes: readonly NodeId[];
  program(node: NodeId): Program<State, Message, Command, Reply>;
  readonly clients?: ClientOptions<Reply>;
  readonly faults?: SomeFaults;
  /** Reads a client's command from a scenario, such as `deposit 5`. By default, commands are JSON or text. @throws Error with a sentence */
  readCommand?(words: string): Command;
  /** Checks what must hold after every event. Returns a sentence if it does not hold. */
  always?(world: World<State, Command>): string | undefined;
  /** Judges what must hold for the whole run. */
  inTheEnd?(trace: Trace, world: World<State, Command>): CheckResult;
}

export interface ScenarioRun<State = unknown, Command = unknown> {
  readonly world: World<State, Command>;
  readonly trace: Trace;
  /** Whether the run kept all promises of its system, and the rules of the world. */
  readonly judgement: CheckResult<RunViolation>;
  /** What went wrong. Null does not mean that all promises were kept: perhaps nobody knows. */
  readonly failure: RunViolation | null;
}

/** What went wrong: a program broke a rule of the world, or a check of the system failed. */
export interface RunViolation {
  readonly of: 'rule' | 'always' | 'inTheEnd';
  readonly sentence: string;
  /** The node whose program broke the rule, if it is known. */
  readonly node?: NodeId;
}

type Broken = RunViolation & { readonly kind: 'broken' };

export interface RunScenarioOptions {
  readonly trace?: boolean | number | 'clients';
  readonly checks?: boolean;
  readonly budget?: number;
}

/** @throws WorldError if the scenario names something that does not exist */
export function runScenario<State, Message, Command, Reply>(
  system: System<State, Message, Command, Reply>,
  scenario: Scenario,
  { budget, ...options }: RunScenarioOptions = {},
): ScenarioRun<State, Command> {
  const world = startScenario(system, scenario, options);
  const end = follow(system, world, scenario.until ?? undefined, budget);
  const trace = end ? withEnd(world.trace(), world.now, end) : world.trace();
  const judgement = end ?? inTheEnd(system.inTheEnd?.(trace, world) ?? kept);
  return { world, trace, judgement, failure: judgement.kind === 'broken' ? judgement : null };
}

const inTheEnd = (judgement: CheckResult): CheckResult<RunViolation> =>
  judgement.kind === 'broken' ? { ...judgement, of: 'inTheEnd' } : judgement;

function follow<State, Message, Command, Reply>(
  { always }: System<State, Message, Command, Reply>,
  world: World<State, Command>,
  until: Time | undefined,
  budget: number | undefined,
): Broken | undefined {
  try {
    const sentence = world.run({ until, budget, stopIf: always && (() => always(world)) });
    return sentence === undefined ? undefined : { kind: 'broken', of: 'always', sentence };
  } catch (error) {
    if (!(error instanceof WorldError)) throw error;
    const { message: sentence, node } = error;
    return { kind: 'broken', of: 'rule', sentence, ...(node !== undefined && { node }) };
  }
}

/** Adds the reason to the trace of a run that was given up, for readers who have only the trace. */
function withEnd(trace: Trace, at: Time, { of, sentence, node }: RunViolation): Trace {
  if (of !== 'rule' || node === undefined || trace.events.at(-1)?.kind === 'broke') return trace;
  return { ...trace, events: [...trace.events, { at, kind: 'broke', node, sentence }] };
}

/** How often the storms of a scenario can strike. The world draws all of it when a storm begins. */
const mostStrikes = 1_000;

/** A scenario can come from a link, and the page that runs it must not freeze. @throws WorldError */
function refuseExcess(nodes: readonly NodeId[], script: Script): void {
  const clients = script.flatMap(({ do: what }) => (what.kind === 'request' ? [what.client] : []));
  const names = new Set([...nodes, ...clients]).size;
  if (names > mostNames)
    throw new WorldError(`This scenario has ${names} nodes and clients, but the limit is ${mostNames}.`);
  const strikes = script.reduce(
    (sum, { do: what }) => (what.kind === 'storm' ? sum + what.until / what.every : sum),
    0,
  );
  if (strikes > mostStrikes)
    throw new WorldError(
      `The recurring faults in this scenario occur more than ${mostStrikes} times. End them earlier, or use a longer interval.`,
    );
}

/**
 * The world of a scenario before its first event. @throws WorldError if the scenario names something that does not exist, or has too much in it
 */
export function startScenario<State, Message, Command, Reply>(
  system: System<State, Message, Command, Reply>,
  { seed, nodes, script }: Scenario,
  options: Pick<RunScenarioOptions, 'trace' | 'checks'> = {},
): World<State, Command> {
  const names = nodes.length > 0 ? nodes : system.nodes;
  // Only the course itself runs a scenario without checks.
  if (options.checks !== false) refuseExcess(names, script);
  return createWorld({
    seed,
    nodes: Object.fromEntries(names.map((name) => [name, system.program(name)])),
    clients: system.clients,
    faults: system.faults,
    script: script as Script<Command | string>,
    readCommand: system.readCommand,
    ...options,
  });
}
