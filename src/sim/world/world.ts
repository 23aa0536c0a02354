import { withDefaultFaults } from '../faults.ts';
import type { Intervention, ScriptLine } from '../intervention.ts';
import type { NodeId } from '../program.ts';
import { createEventQueue } from '../event-queue.ts';
import type { Time } from '../time.ts';
import { traceVersion } from '../trace/trace.ts';
import type { NodeView, World, WorldOptions } from './api.ts';
import { createDispatcher } from './dispatch.ts';
import { createClients, type ClientOptions } from './clients.ts';
import { createScheduledTask, type SharedWorldState, type ScheduledEvent } from './internal-types.ts';
import { createEffectExecutor } from './execute-effects.ts';
import { budgetExceededError, WorldError } from './errors.ts';
import { createHost } from './host.ts';
import type { AnyProgram, Host } from './internal-types.ts';
import { createInterventionExecutor } from './execute-interventions.ts';
import { createNetwork } from './network.ts';
import { freezeAndValidatePlainData } from '../../lib/data/validate-data.ts';
import { createTraceRecorder } from './trace-recorder.ts';
import {
  validateFaults,
  validateIntervention,
  validateNodeNames,
  validateSeed,
  validateCommandText,
} from './validate.ts';
import { createNodeRunner } from './node-runner.ts';

/** Few enough that a run that never ends is reported before the page considers it hung. */
const defaultEventBudget = 100_000;

const budgetExceeded = Symbol('the budget is spent');

/**
 * Creates a deterministic discrete-event simulation whose nodes are pure functions. The options determine its
 * faults and every random choice.
 *
 * @throws WorldError if an option is invalid
 */
export function createWorld<State, Message, Command = unknown, Reply = unknown>(
  options: WorldOptions<State, Message, Command, Reply>,
): World<State, Command> {
  const { seed, script = [], checks = true } = options;
  const nodes = Object.keys(options.nodes);
  const faults = withDefaultFaults(options.faults);
  throwIfInvalid(validateSeed(seed) ?? validateNodeNames(nodes) ?? validateFaults(faults));
  const { readCommand = (text: string): unknown => text } = options;
  const parseCommand = (command: unknown): unknown => {
    const parsed = typeof command === 'string' ? readCommand(command) : command;
    throwIfInvalid(checks ? freezeAndValidatePlainData(parsed, 'A command') : undefined);
    return parsed;
  };
  const validate = (intervention: Intervention) =>
    validateIntervention(intervention, nodes) ?? validateCommandText(intervention, options.readCommand);
  for (const line of script) throwIfInvalid(validate(line.intervention));

  const recorder = options.trace === false ? null : createTraceRecorder(options.trace);
  const shared: SharedWorldState = { now: 0, seed, queue: createEventQueue<ScheduledEvent>(), recorder };
  const hosts = new Map<NodeId, Host>();
  const network = createNetwork(shared, faults.network, (name) => hosts.has(name), options.retainsMessages);
  for (const [id, program] of Object.entries(options.nodes))
    hosts.set(id, createHost(id, program as AnyProgram, seed, faults));
  for (const host of hosts.values()) for (const to of nodes) host.links.set(to, network.link(host.id, to));
  const clients = createClients(shared, network, nodes, (options.clients ?? {}) as ClientOptions);
  const perform = createEffectExecutor(shared, network, nodes, clients.has);
  const runner = createNodeRunner(shared, network, perform, nodes, checks);
  for (const host of hosts.values()) runner.init(host);
  const intervene = createInterventionExecutor(shared, hosts, network, runner, clients, parseCommand);
  const { dispatch, isDue, counts } = createDispatcher(shared, hosts, network, runner, clients);

  const fullScript: ScriptLine[] = [...script];
  const manualLines = script.filter((line) => line.event !== undefined).sort((a, b) => a.event! - b.event!);
  let events = 0;
  let fatalError: WorldError | undefined;

  // Entries with the same time happen in the order in which they enter the queue.
  const schedule = (line: ScriptLine) =>
    shared.queue.push(
      createScheduledTask(() => intervene(line.intervention)),
      line.at,
    );
  const byTime = script.filter((line) => line.event === undefined);
  for (const line of byTime) if (line.at > 0 || !needsRunningNodes(line.intervention)) schedule(line);
  for (const host of hosts.values())
    shared.queue.push(
      createScheduledTask(() => runner.start(host)),
      0,
    );
  for (const line of byTime) if (line.at === 0 && needsRunningNodes(line.intervention)) schedule(line);

  /** Runs the next event, if it comes no later than `until`. Returns whether there was one. */
  function advance(until: Time): boolean {
    if (fatalError) throw fatalError;
    const { queue } = shared;
    for (let entry = queue.peek(); ; entry = queue.peek()) {
      const line = manualLines[0];
      if (line?.event === events && comesBefore(line, entry)) {
        if (Math.min(line.at, entry?.at ?? line.at) > until) return false;
        replayManualLine(manualLines.shift()!, entry);
        continue;
      }
      if (entry === undefined || entry.at > until) return false;
      const before = shared.now;
      queue.pop();
      shared.now = entry.at;
      if (dispatch(entry)) {
        events += 1;
        return true;
      }
      shared.now = before;
    }
  }

  /**
   * Replays a manual intervention between the same two events as before, even if the second one now comes
   * earlier.
   */
  const comesBefore = (line: ScriptLine, next: ScheduledEvent | undefined): boolean =>
    next === undefined || line.at <= next.at || isDue(next);

  function replayManualLine(line: ScriptLine, next: ScheduledEvent | undefined): void {
    shared.now = Math.max(shared.now, Math.min(line.at, next?.at ?? line.at));
    intervene(line.intervention);
  }

  /** Records a program's `WorldError` in the trace, and prevents the run from continuing. */
  function recordingErrors<Result>(act: () => Result): Result {
    try {
      return act();
    } catch (error) {
      if (error instanceof WorldError && error.node !== undefined && error !== fatalError) {
        fatalError = error;
        recorder?.push({ at: shared.now, kind: 'error', node: error.node, message: error.message });
      }
      throw error;
    }
  }

  const hostOf = (node: NodeId): Host => {
    const host = hosts.get(node);
    if (!host) throw new WorldError(`There is no node ${node}. The nodes are ${nodes.join(', ')}.`);
    return host;
  };

  return {
    get now() {
      return shared.now;
    },
    get events() {
      return events;
    },
    get delivered() {
      return counts.delivered;
    },
    get recorded() {
      return recorder?.events.length ?? 0;
    },
    nodes,
    get clients() {
      return clients.names();
    },
    sent: (from, to) => network.link(from, to).sent,
    state: (node) => hostOf(node).state as State,
    status: (node) => hostOf(node).status,
    view: (node) => hostOf(node) as NodeView<State>,
    step: () => recordingErrors(() => advance(Infinity)),
    run({ until, budget = defaultEventBudget, stopIf } = {}) {
      const last = until ?? Infinity;
      const stop = recordingErrors(() => {
        for (let left = budget; advance(last); left--) {
          if (left <= 0) return budgetExceeded;
          const reason = stopIf?.();
          if (reason !== undefined) return reason;
        }
        return undefined;
      });
      // Thrown outside `recordingErrors`, because the run can continue with a larger budget.
      if (stop === budgetExceeded) throw budgetExceededError(budget, shared.now, shared.queue.peek(), until);
      if (stop === undefined && until !== undefined && shared.now < until) shared.now = until;
      return stop;
    },
    do(intervention) {
      throwIfInvalid(validate(intervention));
      fullScript.push({ at: shared.now, event: events, intervention });
      recordingErrors(() => intervene(intervention));
    },
    trace: () => ({
      version: traceVersion,
      seed,
      nodes,
      clients: clients.names(),
      script: [...fullScript],
      events: recorder?.events.slice() ?? [],
      omitted: recorder?.omitted() ?? 0,
    }),
  };
}

/** At time 0, faults of links and disks begin before the nodes start. An intervention that needs a running node comes after. */
const needsRunningNodes = (intervention: Intervention): boolean =>
  ['stop', 'restart', 'pause', 'resume', 'fire', 'request'].includes(intervention.kind) ||
  (intervention.kind === 'crash' && intervention.point === undefined);

function throwIfInvalid(error: string | undefined): void {
  if (error !== undefined) throw new WorldError(error);
}
