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
  type WrongAnswer,
} from '../../sim/index.ts';
import { isAdministration } from './admin-commands.ts';
import type { ClusterLog } from './invariants/checker.ts';
import {
  isRead,
  keyOf,
  keyValues,
  type KeyValueCommand,
  type KeyValueOutput,
  type KeyValues,
} from './key-value.ts';
import { takeOnce } from './sessions.ts';
import type { Administration, Reply, Sessions } from './types.ts';

/** What the cluster promises its clients: it behaves like one machine that executes one command at a time. */
const model: SequentialModel<KeyValues, KeyValueCommand, KeyValueOutput> = {
  machine: keyValues,
  keyOf,
  isRead,
};

/** How many steps a search for an order may take: a tenth of a second. */
const budget = 50_000;

/** Judges whether the cluster answered its clients like one machine. */
export const checkLinearizability = (trace: Trace, log: ClusterLog): CheckResult<WrongAnswer> =>
  checkLinearizable(model, operationsOf(trace, placesIn(log)), {
    budget,
    isLogged: (key) => log.isCertain && !mayTakeEffectAgain(log, key),
  });

/**
 * The place in the log at which each request took effect. A request that is in the log twice takes effect once. A
 * request that comes after a later request of the same client takes no effect (§8).
 */
function placesIn({ entries }: ClusterLog): ReadonlyMap<string, number> {
  const latest = new Map<NodeId, number>();
  const places = new Map<string, number>();
  for (const [place, entry] of entries.entries()) {
    if (entry?.kind !== 'command' || (latest.get(entry.client) ?? 0) >= entry.request) continue;
    latest.set(entry.client, entry.request);
    places.set(`${entry.client} ${entry.request}`, place);
  }
  return places;
}

/** Every cluster of the course remembers at least so many clients. */
const fewestSessions = 4;

/** Whether a request for this key is in the log again after the cluster may have forgotten its client. */
function mayTakeEffectAgain({ entries }: ClusterLog, key: string): boolean {
  const latest = new Map<NodeId, number>();
  let sessions: Sessions = [];
  return entries.some((entry) => {
    if (entry?.kind !== 'command') return false;
    const { client, request, command } = entry;
    const isLate = (latest.get(client) ?? 0) >= request;
    if (!isLate) latest.set(client, request);
    const taken = takeOnce(nothing, { machine: null, sessions }, entry, fewestSessions);
    sessions = taken.sessions;
    return isLate && taken.isNew && keyOf(command as KeyValueCommand) === key;
  });
}

const nothing: StateMachine<null, unknown, null> = {
  initial: null,
  apply: () => ({ state: null, output: null }),
};

/** The clients' commands for the machine, and its outputs. */
function operationsOf(
  trace: Trace,
  places: ReadonlyMap<string, number>,
): History<KeyValueCommand, KeyValueOutput> {
  const requests = new Map<NodeId, number>();
  const operations: Operation<KeyValueCommand, KeyValueOutput>[] = [];
  for (const operation of historyOf<KeyValueCommand | Administration, Reply<KeyValueOutput>>(trace)) {
    const { client, command, asked, answered } = operation;
    const request = (requests.get(client) ?? 0) + 1;
    requests.set(client, request);
    if (isAdministration(command)) continue;
    const place = places.get(`${client} ${request}`);
    operations.push({ client, command, asked, answered: outputIn(answered), place });
  }
  return operations;
}

/** A client that was redirected or refused does not know whether an earlier try took effect. */
function outputIn(
  answered: Operation<unknown, Reply<KeyValueOutput>>['answered'],
): Operation<KeyValueCommand, KeyValueOutput>['answered'] {
  if (answered?.reply.kind !== 'done') return null;
  return { at: answered.at, order: answered.order, reply: answered.reply.output };
}
