import { historyOf, type Script, type Time, type Trace, type World } from '../../../sim/index.ts';
import type { AppliedEntry, HostedState } from './program.ts';

/** How long a connected majority can take to elect a leader or to respond. */
export const timeoutMs = 10_000;

/** A retry would repair the damage that some cases look for. */
export const withoutRetries = ['writer', 'reader'];

const lastFaultAt = (script: Script): number =>
  script.findLast(({ intervention }) => intervention.kind !== 'request')?.at ?? 0;

/**
 * Recognizes a case's timeout in a finished run, so that the run can be shrunk and drawn. It says nothing unless a
 * majority has been fully connected for `timeoutMs`.
 */
export function findStall(
  trace: Trace,
  world: World<HostedState, string>,
  committed: number,
): string | undefined {
  const since = lastFaultAt(trace.script);
  const faults = trace.script.map(({ intervention }) => intervention);
  let connected = world.nodes.filter((node) => world.status(node) === 'up');
  for (const fault of faults.slice(faults.findLastIndex(({ kind }) => kind === 'heal-all') + 1)) {
    if (fault.kind === 'cut') return undefined;
    if (fault.kind !== 'partition') continue;
    const [largest] = fault.groups.toSorted((a, b) => b.length - a.length);
    connected = connected.filter((node) => largest!.includes(node));
  }
  const isUnreliable = faults.some(
    (each) => each.kind === 'random-faults' || (each.kind === 'network' && (each.faults.loss ?? 0) > 0.1),
  );
  if (isUnreliable || world.now < since + timeoutMs || 2 * connected.length <= world.nodes.length)
    return undefined;

  const context = `at ${world.now} ms, although [${connected.join(' ')}] have been connected since ${since} ms.`;
  if (connected.every((node) => world.state(node).role.kind !== 'leader'))
    return `The majority has no leader ${context}`;
  const requests = historyOf<string, unknown>(trace).filter(
    ({ client, invocation }) => !withoutRetries.includes(client) && invocation.at + timeoutMs <= world.now,
  );
  const pending = requests.find(({ response }) => !response);
  if (pending) return `No response to “${pending.command}” has reached ${pending.client} ${context}`;
  const lagging = connected.find((node) => world.state(node).lastApplied < committed);
  // Without a no-op, a leader needs a new write to learn what's committed.
  if (!lagging || !requests.some(({ invocation }) => invocation.at >= since + 500)) return undefined;
  return `Entry ${committed} is committed, but ${lagging} hasn’t applied it ${context}`;
}

/**
 * The middle of a stall, in which the cluster only repeats itself. It starts shortly after the last fault, new request
 * or progress, and after the next election. Undefined unless the run ends with at least half of `timeoutMs` like that.
 */
export function findRepetitions({ script, events }: Trace): readonly [from: Time, until: Time] | undefined {
  const applied = new Set<string>();
  let quietFrom = script.at(-1)?.at ?? 0;
  for (const event of events) {
    if (event.kind !== 'apply') continue;
    // A no-op or a retry isn't progress.
    const { request } = event.command as AppliedEntry;
    const key = `${event.node} ${request?.clientId} ${request?.seq}`;
    if (!applied.has(key)) quietFrom = Math.max(quietFrom, event.at);
    applied.add(key);
  }
  const roles = new Map<string, string>();
  const election = events.find((event) => {
    if (event.kind !== 'deliver' && event.kind !== 'timer') return false;
    const [before, role] = [roles.get(event.node), (event.state as HostedState | undefined)?.role?.kind];
    if (role) roles.set(event.node, role);
    return role === 'leader' && before !== role && event.at > quietFrom;
  });
  const [from, end] = [election ? election.at + 300 : quietFrom + 700, events.at(-1)?.at ?? 0];
  return end - from > timeoutMs / 2 ? [from, end - 120] : undefined;
}
