import type { PartialFaults } from '../faults.ts';
import type { Script } from '../intervention.ts';
import { ok, type CheckResult } from '../check-result.ts';
import type { NodeId, Program } from '../program.ts';
import type { Time } from '../time.ts';
import { maxParticipants, type Trace } from '../trace/trace.ts';
import type { ClientOptions } from '../world/clients.ts';
import { WorldError } from '../world/errors.ts';
import type { World } from '../world/api.ts';
import { createWorld } from '../world/world.ts';
import type { Scenario } from './scenario.ts';

/**
 * A system under test: its programs and the properties that every run must satisfy. A scenario adds the seed
 * and the script.
 */
export interface System<State = unknown, Message = unknown, Command = unknown, Reply = unknown> {
  readonly nodes: readonly NodeId[];
  /** @param scenario the one that's starting, if the run has one */
  program(node: NodeId, scenario?: Scenario): Program<State, Message, Command, Reply>;
  /** See `WorldOptions`. */
  readonly retainsMessages?: boolean;
  readonly clients?: ClientOptions<Reply>;
  readonly faults?: PartialFaults;
  /**
   * Parses a client command in a scenario, such as `deposit 5`. By default, commands are JSON or text.
   *
   * @throws Error if the text isn't a valid command
   */
  readCommand?(text: string): Command;
  /** An invariant, checked after every event. Returns a message if it's violated. */
  invariant?(world: World<State, Command>): string | undefined;
  /** A property of the whole run, checked when it ends. */
  finalCheck?(trace: Trace, world: World<State, Command>): CheckResult;
}

export interface ScenarioRun<State = unknown, Command = unknown> {
  readonly world: World<State, Command>;
  readonly trace: Trace;
  /** Whether the run satisfied the system's properties and the simulator's rules. */
  readonly checkResult: CheckResult<RunViolation>;
  /** The violation, if any. Also null if a check was inconclusive: see `checkResult`. */
  readonly failure: RunViolation | null;
  /** The error that ended the run. Its `cause` is what a program threw, if one did. */
  readonly error?: WorldError;
}

/** Why a run failed: a program caused a `WorldError` (`error`), or one of the system's checks failed. */
export interface RunViolation {
  readonly source: 'error' | 'invariant' | 'finalCheck';
  readonly message: string;
  /** The node whose program broke the rule, if it is known. */
  readonly node?: NodeId;
}

type ViolatedResult = RunViolation & { readonly kind: 'violated' };

export interface RunScenarioOptions {
  readonly trace?: boolean | number | 'clients';
  readonly checks?: boolean;
  readonly budget?: number;
}

/**
 * Runs a scenario to its end or its first violation, and checks the system's properties.
 *
 * @throws WorldError if the scenario names something that doesn't exist
 */
export function runScenario<State, Message, Command, Reply>(
  system: System<State, Message, Command, Reply>,
  scenario: Scenario,
  { budget, ...options }: RunScenarioOptions = {},
): ScenarioRun<State, Command> {
  const world = startScenario(system, scenario, options);
  const { violation, error } = runUntilViolation(system, world, scenario.until ?? undefined, budget);
  const trace = violation ? withErrorEvent(world.trace(), world.now, violation) : world.trace();
  const checkResult = violation ?? toFinalResult(system.finalCheck?.(trace, world) ?? ok);
  return {
    world,
    trace,
    checkResult,
    failure: checkResult.kind === 'violated' ? checkResult : null,
    ...(error && { error }),
  };
}

const toFinalResult = (result: CheckResult): CheckResult<RunViolation> =>
  result.kind === 'violated' ? { ...result, source: 'finalCheck' } : result;

function runUntilViolation<State, Message, Command, Reply>(
  { invariant }: System<State, Message, Command, Reply>,
  world: World<State, Command>,
  until: Time | undefined,
  budget: number | undefined,
): { readonly violation?: ViolatedResult; readonly error?: WorldError } {
  try {
    const message = world.run({ until, budget, stopIf: invariant && (() => invariant(world)) });
    return message === undefined ? {} : { violation: { kind: 'violated', source: 'invariant', message } };
  } catch (error) {
    if (!(error instanceof WorldError)) throw error;
    const { message, node } = error;
    return {
      violation: { kind: 'violated', source: 'error', message, ...(node !== undefined && { node }) },
      error,
    };
  }
}

/** Appends the reason to the trace of an aborted run, for consumers that have only the trace. */
function withErrorEvent(trace: Trace, at: Time, { source, message, node }: RunViolation): Trace {
  if (source !== 'error' || node === undefined || trace.events.at(-1)?.kind === 'error') return trace;
  return { ...trace, events: [...trace.events, { at, kind: 'error', node, message }] };
}

/** The limit on a scenario's random faults, because each line generates all of its faults at once. */
const maxRandomFaults = 1_000;

/**
 * Rejects an oversized scenario. It can come from a link, and must not freeze the page.
 *
 * @throws WorldError
 */
function enforceSizeLimits(nodes: readonly NodeId[], script: Script): void {
  const clients = script.flatMap(({ intervention }) =>
    intervention.kind === 'request' ? [intervention.client] : [],
  );
  const names = new Set([...nodes, ...clients]).size;
  if (names > maxParticipants)
    throw new WorldError(
      `This scenario has ${names} nodes and clients, but the limit is ${maxParticipants}.`,
    );
  const randomFaults = script.reduce(
    (sum, { intervention }) =>
      intervention.kind === 'random-faults' ? sum + intervention.until / intervention.every : sum,
    0,
  );
  if (randomFaults > maxRandomFaults)
    throw new WorldError(
      `The recurring faults in this scenario occur more than ${maxRandomFaults} times. End them earlier, or use a longer interval.`,
    );
}

/**
 * Creates a scenario's world without running any events.
 *
 * @throws WorldError if the scenario names something that doesn't exist, or is too large
 */
export function startScenario<State, Message, Command, Reply>(
  system: System<State, Message, Command, Reply>,
  scenario: Scenario,
  options: Pick<RunScenarioOptions, 'trace' | 'checks'> = {},
): World<State, Command> {
  const { seed, nodes, script } = scenario;
  const names = nodes.length > 0 ? nodes : system.nodes;
  // Only the course itself runs a scenario without checks.
  if (options.checks !== false) enforceSizeLimits(names, script);
  return createWorld({
    seed,
    nodes: Object.fromEntries(names.map((name) => [name, system.program(name, scenario)])),
    retainsMessages: system.retainsMessages,
    clients: system.clients,
    faults: system.faults,
    script: script as Script<Command | string>,
    readCommand: system.readCommand,
    ...options,
  });
}
