import {
  runToCompletion,
  startScenario,
  WorldError,
  type CheckResult,
  type LinkFaults,
  type Program,
  type Steps,
  type System,
  type World,
} from '../../../sim/index.ts';
import { raftSystem } from '../cluster.ts';
import { serversOf } from '../setup.ts';
import { mostEvents, tellBroken, tellLacking } from './failure-message.ts';
import { createTrial, TrialError, type ClusterTest } from './trial.ts';

export interface TrialOptions {
  readonly servers: number;
  readonly seed: number;
  /** The faults of the network from the start. */
  readonly network?: Partial<LinkFaults>;
  /** Whether to refuse states that are changed in place; true by default. */
  readonly checks?: boolean;
  /** A line of the failure message that says how to repeat the run. */
  readonly again: string;
}

/** Any program whose state contains what every Raft server has; see `observe`. */
// oxlint-disable-next-line @typescript-eslint/no-explicit-any -- its messages are its own
export type AnyServer = Program<any, any, any, any>;

/**
 * Runs a trial on a cluster of these servers. Raft's invariants must hold after every event, and in the end the
 * clients' answers must be linearizable.
 *
 * @returns whether they are, or that it is not known
 * @throws Error that describes the shortest failing run that was found, and ends with a link to the cluster lab. Its
 * cause, if it has one, is what the program threw.
 */
export const checkCluster = (
  program: AnyServer,
  options: TrialOptions,
  drive: (trial: ClusterTest) => void,
): CheckResult<never> => runToCompletion(checkClusterInSteps(program, options, drive));

/**
 * The same, for callers that must not block for long: while it shortens a failing run, it yields before each attempt.
 * The length and the number of runs are limited by counts, not by a clock, so a seed gives the same message on every
 * machine.
 */
export function* checkClusterInSteps(
  program: AnyServer,
  options: TrialOptions,
  drive: (trial: ClusterTest) => void,
): Steps<CheckResult<never>> {
  const { servers, seed, network, checks, again } = options;
  const nodes = serversOf(servers);
  const cluster = raftSystem({ servers: nodes });
  const system = { ...cluster, program: () => program };
  const script = network ? [{ at: 0, do: { kind: 'network', faults: network } as const }] : [];
  const scenario = { title: '', system: 'raft', seed, nodes, script, until: null };
  const world = startScenario(system, scenario, { checks });
  try {
    const run = (until: number) => keepPromises(system, world, until);
    drive(createTrial(world, run, () => cluster.committedIn(world)));
    const judgement = system.inTheEnd!(world.trace(), world);
    if (judgement.kind === 'broken') throw new Broken('inTheEnd', judgement.sentence);
    return judgement;
  } catch (error) {
    if (error instanceof TrialError) throw new Error(tellLacking(world, error.message, again));
    if (error instanceof Broken) throw new Error(yield* tellBroken(system, world, error, again));
    if (error instanceof WorldError)
      throw new Error(yield* tellBroken(system, world, { of: 'rule', sentence: error.message }, again), {
        cause: error,
      });
    throw error;
  }
}

const flood = 'flood';

/** @throws Broken, TrialError, WorldError */
function keepPromises({ always }: System, world: World, until: number): void {
  const stopIf = () => (world.events > mostEvents ? flood : always?.(world));
  const sentence = world.run({ until, stopIf });
  if (sentence === flood)
    throw new TrialError(
      `The run exceeded ${mostEvents} events by ${world.now} ms. Look for messages that trigger each other in a loop.`,
    );
  if (sentence !== undefined) throw new Broken('always', sentence);
}

/** An invariant of the system is broken. */
class Broken extends Error {
  readonly of: 'always' | 'inTheEnd';
  readonly sentence: string;

  constructor(of: 'always' | 'inTheEnd', sentence: string) {
    super(sentence);
    this.of = of;
    this.sentence = sentence;
  }
}
