/** Judges servers only by `status()` and their calls to the host. It reads no message, field, key or timer name. */
import type { NodeId, System, World } from '../../../sim/index.ts';
import { randomStream } from '../../../sim/random-streams.ts';
import { snapshotThresholdEntries } from '../cluster-tests/snapshots.ts';
import { retryingClients } from '../cluster.ts';
import { keyValueStore } from '../key-value.ts';
import { checkLinearizability } from '../linearizable.ts';
import type { Reply } from '../types.ts';
import { formatData, formatRequest, formatResult } from './format.ts';
import type { ServerClass } from './host.ts';
import {
  entryOf,
  hostedProgram,
  type AppliedEntry,
  type HostedState,
  type ServerProcess,
} from './program.ts';
import { findStall, withoutRetries } from './stall.ts';

/** The title of a scenario of milestones 1 to 3, which a bug in snapshots must not fail. */
export const withoutSnapshots = 'Without snapshots';

/** A cluster of the learner's servers, for one run at a time. `processes` belongs to the latest. */
export function hostedSystem(
  loadClass: () => ServerClass,
  { recordsConsole = true, findsStalls = true } = {},
) {
  const processes = new Map<NodeId, ServerProcess>();
  let monitor = createMonitor();
  const system: System<HostedState, unknown, string, Reply> = {
    nodes: ['n1', 'n2', 'n3'],
    retainsMessages: true,
    clients: { ...retryingClients, retryAfter: 300, maxAttempts: 1_000, withoutRetries },
    program(node, scenario) {
      monitor = createMonitor();
      const snapshotEvery = scenario?.title === withoutSnapshots ? 1_000_000 : snapshotThresholdEntries;
      const { init, step } = hostedProgram(loadClass, keyValueStore, snapshotEvery, processes);
      const random = randomStream(scenario?.seed ?? 1, `Math.random ${node}`).next;
      const log = (...values: unknown[]) =>
        recordsConsole && processes.get(node)!.host.log(values.map((value) => formatData(value)).join(' '));
      return {
        init,
        step(state, input) {
          const result = withGlobals(
            random,
            () => input.clock,
            log,
            () => step(state as never, input),
          );
          if (input.kind === 'request')
            monitor.commands.set(`${input.client} ${input.request}`, input.command);
          monitor.unchecked.push(result.state);
          return result;
        },
      };
    },
    invariant: (world) => monitor.check(world),
    finalCheck(trace, world) {
      const message = findsStalls && findStall(trace, world, monitor.log.length);
      if (message) return { kind: 'violated', message };
      const entries = Array.from(monitor.log, (each) => (each?.request ? entryOf(each.request) : undefined));
      return checkLinearizability(trace, { entries, isReliable: false });
    },
  };
  return { ...system, processes, committed: () => monitor.log.length };
}

export type HostedSystem = ReturnType<typeof hostedSystem>;

const globals = globalThis as unknown as Record<'Math' | 'Date' | 'console', Record<string, unknown>>;

/** `withFakeGlobals` would take longer than the step itself. */
function withGlobals<Result>(random: unknown, now: unknown, log: unknown, run: () => Result): Result {
  const { Math: math, Date: date, console: logger } = globals;
  const originals = [math['random'], date['now'], logger['log']];
  math['random'] = random;
  date['now'] = now;
  logger['log'] = log;
  try {
    return run();
  } finally {
    [math['random'], date['now'], logger['log']] = originals;
  }
}

function createMonitor() {
  const unchecked: (HostedState & { id: NodeId })[] = [];
  const leaders = new Map<number, NodeId>();
  const highestTerms = new Map<NodeId, number>();
  const sentInTerm = new Map<NodeId, number>();
  const log: (AppliedEntry & { id: NodeId; at: number })[] = [];
  /** By client and sequence number. */
  const commands = new Map<string, string>();
  const results = new Map<string, Reply>();

  function checkTerm(world: World, id: NodeId, { role, currentTerm: term }: HostedState) {
    if (term < (sentInTerm.get(id) ?? term))
      return `${id} is back in term ${term}, after it had sent a message in term ${sentInTerm.get(id)}.`;
    if (role.kind !== 'leader' || leaders.get(term) === id) return undefined;
    if (leaders.has(term)) return `${leaders.get(term)} and ${id} both became leader of term ${term}.`;
    leaders.set(term, id);
    const { length } = [...highestTerms.values()].filter((highest) => highest >= term);
    if (2 * length > world.nodes.length) return undefined;
    return `${id} became leader of term ${term}, but only ${length} of ${world.nodes.length} servers had reached that term, so no majority voted in it.`;
  }

  function checkCalls(world: World, id: NodeId, { calls, currentTerm }: HostedState) {
    for (const call of calls) {
      if (call.kind === 'send') sentInTerm.set(id, currentTerm);
      if (call.kind === 'apply') {
        const { request, result } = call.command as AppliedEntry;
        const first = (log[call.position - 1] ??= { request, result, id, at: world.now });
        if (formatRequest(first.request) !== formatRequest(request))
          return `${id} applied ${formatRequest(request)} as entry ${call.position}, but ${first.id} had applied ${formatRequest(first.request)} there at ${first.at} ms.`;
        const key = `${request?.clientId} ${request?.seq}`;
        if (!results.has(key)) results.set(key, result);
      }
      if (call.kind === 'reply' && call.reply.kind === 'done') {
        const key = `${call.client} ${call.request}`;
        const [command = '', result] = [commands.get(key), results.get(key)];
        if (command.startsWith('get ') || (result?.kind === 'done' && result.output === call.reply.output))
          continue;
        const request = formatRequest({ clientId: call.client, seq: call.request, command });
        return `${id} responded to ${request} with ${formatResult(call.reply)}, but ${result ? `its result was ${formatResult(result)}` : 'no server has applied it'}.`;
      }
    }
    return undefined;
  }

  function check(world: World): string | undefined {
    for (let state; (state = unchecked.shift());) {
      const { id, currentTerm } = state;
      highestTerms.set(id, Math.max(currentTerm, highestTerms.get(id) ?? 0));
      // After a crash within the step, some of its calls never took effect.
      if (world.status(id) === 'down') continue;
      const violation = checkTerm(world, id, state) ?? checkCalls(world, id, state);
      if (violation) return violation;
    }
    return undefined;
  }
  return { unchecked, commands, log, check };
}
