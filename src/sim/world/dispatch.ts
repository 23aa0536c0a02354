import type { NodeId } from '../program.ts';
import type { Time } from '../time.ts';
import type { createClients } from './clients.ts';
import type {
  ScheduledTimer,
  SharedWorldState,
  ScheduledMessage,
  ScheduledSyncCompletion,
  ScheduledEvent,
} from './internal-types.ts';
import type { Host } from './internal-types.ts';
import type { Network } from './network.ts';
import type { createNodeRunner } from './node-runner.ts';

/** Handles each entry of the queue when its time comes. */
export function createDispatcher(
  world: SharedWorldState,
  hosts: ReadonlyMap<NodeId, Host>,
  network: Network,
  runner: ReturnType<typeof createNodeRunner>,
  clients: ReturnType<typeof createClients>,
) {
  const counts = { delivered: 0 };

  function arrive(envelope: ScheduledMessage): boolean {
    if (envelope.isDropped) return false;
    const { link, id, message, request } = envelope;
    if (link.cut) {
      network.lost(link, id, 'cut');
      return true;
    }
    if (link.role === 'reply') {
      counts.delivered += 1;
      clients.receiveReply(envelope);
      return true;
    }
    const host = hosts.get(link.to)!;
    if (isBusy(host, world.now)) {
      host.waiting.push(envelope);
      return false;
    }
    if (host.status === 'down') {
      network.lost(link, id, 'down');
      return true;
    }
    counts.delivered += 1;
    const clock = host.clock.read(world.now);
    if (link.role === 'message') runner.feed(host, { kind: 'message', clock, from: link.from, message }, id);
    else runner.feed(host, { kind: 'request', clock, client: link.from, request, command: message }, id);
    return true;
  }

  function fireTimer(scheduled: ScheduledTimer): boolean {
    const { host, timer } = scheduled;
    if (!scheduled.isActive) return false;
    if (scheduled.due > world.now) {
      world.queue.push(scheduled, scheduled.due);
      return false;
    }
    if (isBusy(host, world.now)) {
      host.waiting.push(scheduled);
      return false;
    }
    host.timers.delete(timer);
    runner.feed(host, { kind: 'timer', clock: host.clock.read(world.now), timer });
    return true;
  }

  /** A sync completes while the node is paused, but the node continues only after it resumes. */
  function endSync(sync: ScheduledSyncCompletion): boolean {
    const { host } = sync;
    if (host.syncing !== sync) return false;
    if (host.status === 'paused') {
      host.waiting.push(sync);
      return false;
    }
    runner.endSync(sync);
    return true;
  }

  /** Returns false if the entry has become stale, or must wait for a paused node. Then nothing happened, and it does not count as an event. */
  function dispatch(entry: ScheduledEvent): boolean {
    switch (entry.kind) {
      case 'message':
        return arrive(entry);
      case 'timer':
        return fireTimer(entry);
      case 'sync':
        return endSync(entry);
      case 'task':
        if (!entry.isDue()) return false;
        entry.run();
        return true;
    }
  }

  /** Would this entry cause an event if it were dispatched now? */
  function isDue(entry: ScheduledEvent): boolean {
    switch (entry.kind) {
      case 'message': {
        const { isDropped, link } = entry;
        const host = hosts.get(link.to);
        return !isDropped && (link.cut || !host || !isBusy(host, entry.at));
      }
      case 'timer':
        return entry.isActive && entry.due <= entry.at && !isBusy(entry.host, entry.at);
      case 'sync':
        return entry.host.syncing === entry && entry.host.status !== 'paused';
      case 'task':
        return entry.isDue();
    }
  }

  return { dispatch, isDue, counts };
}

/**
 * Whether inputs must be deferred. One that arrives at the instant when a sync starts still joins that sync.
 */
const isBusy = ({ status, syncing }: Host, at: Time): boolean =>
  status === 'paused' || (syncing !== null && syncing.since < at);
