import { leaderOf, type ClusterFrame } from '../../figures/cluster/frame.ts';
import {
  findElectionTimerName,
  nextIdleClientName,
  type SelectedServer,
} from '../../features/cluster-lab/actions.ts';
import type { NodeId } from '../../sim/index.ts';

/** Looks up a server in a frame. Without a name, or if the cluster has no such server, it's the first one. */
export function resolveServer(frame: ClusterFrame, name: NodeId | undefined): SelectedServer {
  const node = frame.nodes.find((each) => each.name === name) ?? frame.nodes[0]!;
  const nodes = frame.nodes.map(({ name }) => name);
  const leader = leaderOf(frame.nodes);
  const members = leader?.server?.members ?? null;
  const cut = new Set(frame.cuts.map(({ from, to }) => `${from} ${to}`));
  const others = nodes.filter((name) => name !== node.name);
  return {
    node: node.name,
    nodes,
    status: node.status,
    isCutOff:
      others.length > 0 &&
      others.every((other) => cut.has(`${node.name} ${other}`) && cut.has(`${other} ${node.name}`)),
    isMember: members && members.includes(node.name),
    leader: leader?.name ?? null,
    administrator: nextIdleClientName('admin', waitingClients(frame)),
    timer: findElectionTimerName(node.timers.map((timer) => timer.name)),
  };
}

/** The clients that are waiting for a response. */
export const waitingClients = ({ pendingRequests }: ClusterFrame): readonly string[] =>
  pendingRequests.map(({ client }) => client);
