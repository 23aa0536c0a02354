import type { Intervention, Link } from '../intervention.ts';
import type { NodeId } from '../program.ts';
import { generateFaults } from '../random-faults.ts';
import type { createClients } from './clients.ts';
import { scheduleTimer } from './execute-effects.ts';
import { createScheduledTask, type Host, type SharedWorldState } from './internal-types.ts';
import type { Network } from './network.ts';
import type { createNodeRunner } from './node-runner.ts';

/** Creates the function that applies an intervention, which must already be validated. */
export function createInterventionExecutor(
  world: SharedWorldState,
  hosts: ReadonlyMap<NodeId, Host>,
  network: Network,
  runner: ReturnType<typeof createNodeRunner>,
  clients: ReturnType<typeof createClients>,
  parseCommand: (command: unknown) => unknown,
) {
  const { recorder, queue } = world;
  const host = (id: NodeId): Host => hosts.get(id)!;

  function pause(node: Host): void {
    if (node.status !== 'up') return;
    node.status = 'paused';
    recorder?.push({ at: world.now, kind: 'pause', node: node.id });
  }

  function resume(node: Host): void {
    if (node.status !== 'paused') return;
    node.status = 'up';
    recorder?.push({ at: world.now, kind: 'resume', node: node.id });
    for (const entry of node.waiting.splice(0)) queue.push(entry, world.now);
  }

  function fire(node: Host, timer: string): void {
    if (node.status !== 'down') scheduleTimer(world, node, timer, world.now);
  }

  /** The links between nodes of different groups. */
  function between(groups: readonly (readonly NodeId[])[]): Link[] {
    return groups.flatMap((group, index) =>
      groups
        .slice(index + 1)
        .flatMap((other) =>
          group.flatMap((from) => other.map((to): Link => ({ from, to, directions: 'both' }))),
        ),
    );
  }

  return function intervene(intervention: Intervention): void {
    switch (intervention.kind) {
      case 'cut':
        return network.cut(intervention);
      case 'heal':
        return network.heal(intervention);
      case 'partition':
        return between(intervention.groups).forEach(network.cut);
      case 'heal-all':
        return network.healAll();
      case 'crash': {
        const node = host(intervention.node);
        if (intervention.point) node.crashPoint = intervention.point;
        else if (node.status !== 'down') runner.crash(node, null);
        return;
      }
      case 'stop':
        if (host(intervention.node).status !== 'down') runner.stop(host(intervention.node));
        return;
      case 'restart':
        if (host(intervention.node).status === 'down') runner.start(host(intervention.node));
        return;
      case 'pause':
        return pause(host(intervention.node));
      case 'resume':
        return resume(host(intervention.node));
      case 'fire':
        return fire(host(intervention.node), intervention.timer);
      case 'request':
        return clients.request(intervention.client, intervention.to, parseCommand(intervention.command));
      case 'lose':
        return network.injectFault(intervention, { lose: true });
      case 'duplicate':
        return network.injectFault(intervention, { duplicate: intervention.after });
      case 'delay':
        return network.injectFault(intervention, { delay: intervention.by });
      case 'network':
        network.change(intervention.faults, intervention.link);
        break;
      case 'disk':
        for (const node of intervention.node === undefined ? hosts.values() : [host(intervention.node)])
          node.diskFaults = { ...node.diskFaults, ...intervention.faults };
        break;
      case 'clock':
        host(intervention.node).clock.change(intervention.faults, world.now);
        break;
      case 'random-faults':
        for (const line of generateFaults(intervention, world.now, world.seed, [...hosts.keys()]))
          queue.push(
            createScheduledTask(() => intervene(line.intervention)),
            line.at,
          );
        break;
      default:
        return intervention satisfies never;
    }
    recorder?.push({ at: world.now, kind: 'settings', change: intervention });
  };
}
