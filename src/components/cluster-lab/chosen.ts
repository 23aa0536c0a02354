import { leaderOf, nodeOf, type Frame } from '../../figures/cluster/frame.ts';
import { messageInWords, roleInWords } from '../../figures/cluster/words.ts';
import type { Flight } from '../../figures/cluster-state.ts';
import { electionTimer, freeClient, type Chosen } from '../../features/cluster-lab/actions.ts';
import type { Selection } from '../figures/inspector/Details.tsx';

export type ChosenThing =
  | { readonly kind: 'server'; readonly server: Chosen; readonly words: string }
  | { readonly kind: 'message'; readonly message: Flight; readonly words: string }
  | null;

/** The selected thing, if it exists at this moment. */
export function chosenIn(frame: Frame, selected: Selection | null): ChosenThing {
  if (selected === null || selected.kind === 'event') return null;
  if (selected.kind === 'message') {
    const there = frame.flights.find(({ flight }) => flight.number === selected.number);
    return there && there.fate !== 'lost'
      ? { kind: 'message', message: there.flight, words: messageInWords(there.flight, there.fate) }
      : null;
  }
  const node = nodeOf(frame, selected.name);
  if (!node) return null;
  const nodes = frame.nodes.map(({ name }) => name);
  const leader = leaderOf(frame.nodes);
  const members = leader?.server?.members ?? null;
  const cut = new Set(frame.cuts.map(({ from, to }) => `${from} ${to}`));
  const others = nodes.filter((name) => name !== node.name);
  const server: Chosen = {
    node: node.name,
    nodes,
    status: node.status,
    isCutOff:
      others.length > 0 &&
      others.every((other) => cut.has(`${node.name} ${other}`) && cut.has(`${other} ${node.name}`)),
    isMember: members && members.includes(node.name),
    leader: leader?.name ?? null,
    administrator: freeClient('admin', waitingIn(frame)),
    timer: electionTimer(node.timers.map((timer) => timer.name)),
  };
  const term = node.server && node.status !== 'down' ? ` in term ${node.server.currentTerm}` : '';
  return { kind: 'server', server, words: `${roleInWords(node)}${term}` };
}

/** The clients that wait for an answer. */
export const waitingIn = ({ asked }: Frame): readonly string[] => asked.map(({ client }) => client);
