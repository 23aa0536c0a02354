import type { Effect, NodeId } from '../program.ts';
import { isDuration, type Duration, type Time } from '../time.ts';
import type { ScheduledTimer, SharedWorldState } from './internal-types.ts';
import { invalidTimerError, unknownClientError, unknownNodeError, unknownEffectError } from './errors.ts';
import type { Host } from './internal-types.ts';
import type { Network } from './network.ts';

export type AnyEffect = Effect<unknown, unknown>;

/** Makes a timer fire at `due`, and replaces a running one of the same name. */
export function scheduleTimer({ queue }: SharedWorldState, host: Host, timer: string, due: Time): void {
  const running = host.timers.get(timer);
  if (running) running.isActive = false;
  const scheduled: ScheduledTimer = { at: 0, sequence: 0, kind: 'timer', host, timer, due, isActive: true };
  host.timers.set(timer, scheduled);
  queue.push(scheduled, due);
}

/** Creates the function that executes one effect of a node. */
export function createEffectExecutor(
  world: SharedWorldState,
  network: Network,
  nodes: readonly NodeId[],
  isClient: (name: NodeId) => boolean,
) {
  const { recorder } = world;

  function setTimer(host: Host, timer: string, after: Duration): void {
    if (!isDuration(after)) throw invalidTimerError(host.id, timer, after);
    const local = typeof after === 'number' ? after : after[0] + host.random.integer(after[1] - after[0] + 1);
    const due = world.now + host.clock.spanOf(local);
    recorder?.push({ at: world.now, kind: 'set-timer', node: host.id, timer, due });
    const running = host.timers.get(timer);
    // A timer that is postponed many times has only one entry in the queue. If the entry comes up too early, it goes back into the queue.
    if (running && running.at <= due) running.due = due;
    else scheduleTimer(world, host, timer, due);
  }

  function cancelTimer(host: Host, timer: string): void {
    const running = host.timers.get(timer);
    if (!running) return;
    running.isActive = false;
    host.timers.delete(timer);
    recorder?.push({ at: world.now, kind: 'cancel-timer', node: host.id, timer });
  }

  function write(host: Host, key: string, value: unknown, append: boolean, synced: boolean): void {
    host.disk.write(key, value, append, synced);
    recorder?.push({ at: world.now, kind: 'write', node: host.id, key, value, append, synced });
  }

  return function perform(host: Host, effect: AnyEffect | null | undefined): void {
    const { id: node } = host;
    switch (effect?.kind) {
      case 'send': {
        const link = host.links.get(effect.to);
        if (link === undefined) throw unknownNodeError(node, effect.to, nodes);
        return network.transmit(link, effect.message, 0);
      }
      case 'persist':
        return write(host, effect.key, effect.value, false, effect.sync !== false);
      case 'append':
        return write(host, effect.key, effect.record, true, effect.sync !== false);
      case 'sync':
        host.disk.sync();
        recorder?.push({ at: world.now, kind: 'sync', node });
        return;
      case 'apply': {
        const { position, command } = effect;
        recorder?.push({ at: world.now, kind: 'apply', node, position, command });
        return;
      }
      case 'setTimer':
        return setTimer(host, effect.timer, effect.after);
      case 'cancelTimer':
        return cancelTimer(host, effect.timer);
      case 'reply':
        if (!isClient(effect.client)) throw unknownClientError(node, effect.client);
        return network.transmit(network.link(node, effect.client), effect.reply, effect.request);
      case 'note':
        recorder?.push({ at: world.now, kind: 'note', node, text: effect.text });
        return;
      default:
        throw unknownEffectError(node, effect satisfies null | undefined);
    }
  };
}
