import type { ModelSpec, GlobalState } from '../../../sim/model-check/global-state.ts';
import type { NodeId } from '../../../sim/index.ts';

/** What a server shows of itself, whether it is the course's or an answer's. */
export interface Elector {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly role: { readonly kind: string; readonly leader?: NodeId | null };
}

/** What later moves can contradict. */
interface Elected {
  readonly terms: Readonly<Record<NodeId, number>>;
  /** In each term, the candidate of each server that has voted. */
  readonly votes: Readonly<Record<number, Readonly<Record<NodeId, NodeId>>>>;
  readonly leaders: Readonly<Record<number, NodeId>>;
  /** The first rule that was broken, and two leaders of one term. */
  readonly wrong: string | null;
  readonly rivals: string | null;
}

/** Remembers votes and leaders, because two of them can be wrong although neither is. */
export const elected: NonNullable<ModelSpec['past']> = {
  start: { terms: {}, votes: {}, leaders: {}, wrong: null, rivals: null } satisfies Elected,
  add: (past, nodes) =>
    Object.keys(nodes).reduce(
      (before, name, _, servers) => see(before, name, nodes[name]!.state, servers),
      past as Elected,
    ),
};

function see(before: Elected, name: NodeId, state: unknown, servers: readonly NodeId[]): Elected {
  if (!isElector(state)) return before;
  const { currentTerm: term, votedFor, role } = state;
  const last = before.terms[name] ?? 0;
  const ballots = before.votes[term] ?? {};
  const vote = ballots[name] ?? votedFor;
  const leader = before.leaders[term] ?? (role.kind === 'leader' ? name : undefined);
  const isNew = last !== term || (vote !== null && vote !== ballots[name]) || before.leaders[term] !== leader;
  const after: Elected = isNew
    ? {
        ...before,
        terms: { ...before.terms, [name]: term },
        votes: vote === null ? before.votes : { ...before.votes, [term]: { ...ballots, [name]: vote } },
        leaders: leader === undefined ? before.leaders : { ...before.leaders, [term]: leader },
      }
    : before;
  const rivals =
    role.kind === 'leader' && leader !== name
      ? `${leader} and ${name} are both leaders of term ${term}.`
      : null;
  const wrong = before.wrong ?? rivals ?? flawOf(name, state, last, after, servers);
  return wrong === before.wrong && (rivals === null || before.rivals !== null)
    ? after
    : { ...after, wrong, rivals: before.rivals ?? rivals };
}

function flawOf(
  name: NodeId,
  { currentTerm: term, votedFor, role }: Elector,
  last: number,
  { votes, leaders }: Elected,
  servers: readonly NodeId[],
): string | null {
  if (!(term >= last)) return `${name}’s term decreased from ${last} to ${term}.`;
  const ballots = votes[term] ?? {};
  const vote = ballots[name] ?? null;
  if (vote !== votedFor)
    return votedFor === null
      ? `${name} voted for ${vote} in term ${term}, but lost its record of the vote.`
      : `${name} voted for both ${vote} and ${votedFor} in term ${term}.`;
  if (role.kind === 'follower' && role.leader != null && role.leader !== leaders[term])
    return `${name} follows ${role.leader} in term ${term}, but ${role.leader} isn’t the leader of that term.`;
  const count = servers.filter((voter) => ballots[voter] === name).length;
  return role.kind === 'leader' && count <= servers.length / 2
    ? `${name} became leader of term ${term} with only ${count} of ${servers.length} votes.`
    : null;
}

const isElector = (state: unknown): state is Elector =>
  typeof state === 'object' && state !== null && 'currentTerm' in state;

/** The first rule of an election that was broken, in a sentence. */
export const wrongElection = ({ past }: Pick<GlobalState, 'past'>): string | null => (past as Elected).wrong;

/** What elections are there to prevent. */
export const twoLeaders = ({ past }: Pick<GlobalState, 'past'>): string | null => (past as Elected).rivals;

/** The latest election, and who won it. It may have stepped down since. */
export function latestElection({
  past,
}: Pick<GlobalState, 'past'>): readonly [term: number, leader?: NodeId] {
  const { leaders, votes } = past as Elected;
  const latest = Math.max(0, ...Object.keys(votes).map(Number));
  return [latest, leaders[latest]];
}

/**
 * Whether all messages have arrived, and nobody was elected. It must not happen if nothing is lost, and two of three servers stand for election
 * with good logs: the third one decides.
 */
export function nobodyLeads({ packets, past }: GlobalState): string | null {
  const [latest, leader] = latestElection({ past });
  const isQuiet = packets.length === 0 && latest > 0;
  return isQuiet && leader === undefined
    ? `All messages were delivered, but term ${latest} has no leader.`
    : null;
}

/** Whether all messages have arrived, and a server does not know who leads. */
export function unknownLeader({ nodes, packets, past }: GlobalState): string | null {
  const [latest, leader] = latestElection({ past });
  const stranger = Object.keys(nodes).find((name) => {
    const { role, currentTerm } = nodes[name]!.state as Elector;
    return name === leader ? role.kind !== 'leader' : role.leader !== leader || currentTerm !== latest;
  });
  return packets.length > 0 || leader === undefined || stranger === undefined
    ? null
    : `${leader} was elected in term ${latest}, but ${stranger} doesn’t recognize it as leader.`;
}

/** A leader waits for messages from others. Only they can make it stand for election again. */
export function deposedItself({ nodes, past }: GlobalState): string | null {
  const { leaders } = past as Elected;
  const name = Object.keys(nodes).find((name) => {
    const { role, currentTerm } = nodes[name]!.state as Elector;
    return role.kind === 'candidate' && leaders[currentTerm - 1] === name;
  });
  return name === undefined ? null : `${name} is already the leader, but is still requesting votes.`;
}
