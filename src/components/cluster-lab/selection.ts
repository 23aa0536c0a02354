import { leaderOf, findNode, type ClusterFrame } from '../../figures/cluster/frame.ts';
import { formatFlight, formatRole } from '../../figures/cluster/format.ts';
import type { MessageFlight } from '../../figures/cluster-state.ts';
import {
  findElectionTimerName,
  nextIdleClientName,
  type SelectedServer,
} from '../../features/cluster-lab/actions.ts';
import type { InspectorSelection } from '../figures/inspector/SelectionDetails.tsx';

export type ResolvedSelection =
  | { readonly kind: 'server'; readonly server: SelectedServer; readonly words: string }
  | { readonly kind: 'message'; readonly message: MessageFlight; readonly words: string }
  | null;

/**
 * Looks up the selected server or message in a frame. Null if nothing is selected, or if the message isn't in
 * flight.
 */
export function resolveSelection(
  frame: ClusterFrame,
  selected: InspectorSelection | null,
): ResolvedSelection {
  if (selected === null || selected.kind === 'event') return null;
  if (selected.kind === 'message') {
    const found = frame.flights.find(({ flight }) => flight.number === selected.number);
    return found && found.fate !== 'lost'
      ? { kind: 'message', message: found.flight, words: formatFlight(found.flight, found.fate) }
      : null;
  }
  const node = findNode(frame, selected.name);
  if (!node) return null;
  const nodes = frame.nodes.map(({ name }) => name);
  const leader = leaderOf(frame.nodes);
  const members = leader?.server?.members ?? null;
  const cut = new Set(frame.cuts.map(({ from, to }) => `${from} ${to}`));
  const others = nodes.filter((name) => name !== node.name);
  const server: SelectedServer = {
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
  const term = node.server && node.status !== 'down' ? ` in term ${node.server.currentTerm}` : '';
  return { kind: 'server', server, words: `${formatRole(node)}${term}` };
}

/** The clients that are waiting for a response. */
export const waitingClients = ({ pendingRequests }: ClusterFrame): readonly string[] =>
  pendingRequests.map(({ client }) => client);
