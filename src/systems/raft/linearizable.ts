import type { StateMachine } from '../voting/index.ts';
import {
  checkLinearizable,
  historyOf,
  type History,
  type CheckResult,
  type NodeId,
  type Operation,
  type SequentialModel,
  type Trace,
  type LinearizabilityViolation,
} from '../../sim/index.ts';
import { isAdminCommand } from './admin-commands.ts';
import type { ClusterLog } from './invariants/checker.ts';
import {
  isRead,
  keyOf,
  keyValueStore,
  type KeyValueCommand,
  type KeyValueOutput,
  type KeyValues,
} from './key-value.ts';
import { applyOnce } from './sessions.ts';
import type { AdminCommand, Reply, Sessions } from './types.ts';

/**
 * The sequential specification: the cluster behaves like one state machine that executes one command at a
 * time.
 */
export const keyValueModel: SequentialModel<KeyValues, KeyValueCommand, KeyValueOutput> = {
  machine: keyValueStore,
  keyOf,
  isRead,
};

/** The step limit of each search, which takes about a tenth of a second. */
const budget = 50_000;

/** Checks that the clients' history is linearizable. The order of the log is tried first. */
export const checkLinearizability = (trace: Trace, log: ClusterLog): CheckResult<LinearizabilityViolation> =>
  checkLinearizable(keyValueModel, operationsOf(trace, logPositionsOf(log)), {
    budget,
    isLogged: (key) => log.isReliable && !mayTakeEffectAgain(log, key),
  });

/**
 * The log position at which each request took effect. A request that is in the log twice takes effect once. A
 * request that comes after a later request from the same client has no effect (§8).
 */
function logPositionsOf({ entries }: ClusterLog): ReadonlyMap<string, number> {
  const latest = new Map<NodeId, number>();
  const positions = new Map<string, number>();
  for (const [position, entry] of entries.entries()) {
    if (entry?.kind !== 'command' || (latest.get(entry.client) ?? 0) >= entry.request) continue;
    latest.set(entry.client, entry.request);
    positions.set(`${entry.client} ${entry.request}`, position);
  }
  return positions;
}

/** Every cluster in the course keeps at least this many sessions. */
const minSessions = 4;

/** Whether a request for this key is in the log again after its session can have been evicted. */
function mayTakeEffectAgain({ entries }: ClusterLog, key: string): boolean {
  const latest = new Map<NodeId, number>();
  let sessions: Sessions = [];
  return entries.some((entry) => {
    if (entry?.kind !== 'command') return false;
    const { client, request, command } = entry;
    const isDuplicate = (latest.get(client) ?? 0) >= request;
    if (!isDuplicate) latest.set(client, request);
    const result = applyOnce(noOpMachine, { machine: null, sessions }, entry, minSessions);
    sessions = result.sessions;
    return isDuplicate && result.isNew && keyOf(command as KeyValueCommand) === key;
  });
}

const noOpMachine: StateMachine<null, unknown, null> = {
  initial: null,
  apply: () => ({ state: null, output: null }),
};

/** The clients' state machine commands and their outputs, without admin commands. */
function operationsOf(
  trace: Trace,
  positions: ReadonlyMap<string, number>,
): History<KeyValueCommand, KeyValueOutput> {
  const requests = new Map<NodeId, number>();
  const operations: Operation<KeyValueCommand, KeyValueOutput>[] = [];
  for (const operation of historyOf<KeyValueCommand | AdminCommand, Reply<KeyValueOutput>>(trace)) {
    const { client, command, invocation, response } = operation;
    const request = (requests.get(client) ?? 0) + 1;
    requests.set(client, request);
    if (isAdminCommand(command)) continue;
    const logIndex = positions.get(`${client} ${request}`);
    operations.push({ client, command, invocation, response: toOutput(response), logIndex });
  }
  return operations;
}

/** A redirect or a rejection counts as no response, because an earlier attempt can have taken effect. */
function toOutput(
  response: Operation<unknown, Reply<KeyValueOutput>>['response'],
): Operation<KeyValueCommand, KeyValueOutput>['response'] {
  if (response?.reply.kind !== 'done') return null;
  return { at: response.at, order: response.order, reply: response.reply.output };
}
