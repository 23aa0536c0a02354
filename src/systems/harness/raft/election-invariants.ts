/** Election invariants for model checking Raft exercises. */
import type { ModelSpec, GlobalState } from '../../../sim/model-check/global-state.ts';
import type { NodeId } from '../../../sim/index.ts';

/** The election state that the reference server and a learner's server have in common. */
export interface ElectionState {
  readonly currentTerm: number;
  readonly votedFor: NodeId | null;
  readonly role: { readonly kind: string; readonly leader?: NodeId | null };
}

/** The terms, votes and leaders observed so far. */
interface ElectionHistory {
  readonly terms: Readonly<Record<NodeId, number>>;
  /** Term → voter → candidate. */
  readonly votes: Readonly<Record<number, Readonly<Record<NodeId, NodeId>>>>;
  readonly leaders: Readonly<Record<number, NodeId>>;
  /** The first violation of any rule. `splitBrain` is the first case of two leaders in one term. */
  readonly violation: string | null;
  readonly splitBrain: string | null;
}

/**
 * A history variable that records votes and leaders, because two states can conflict even though each is
 * valid alone.
 */
export const electionHistory: NonNullable<ModelSpec['history']> = {
  start: { terms: {}, votes: {}, leaders: {}, violation: null, splitBrain: null } satisfies ElectionHistory,
  add: (history, nodes) =>
    Object.keys(nodes).reduce(
      (before, name, _, servers) => recordServer(before, name, nodes[name]!.state, servers),
      history as ElectionHistory,
    ),
};

function recordServer(
  before: ElectionHistory,
  name: NodeId,
  state: unknown,
  servers: readonly NodeId[],
): ElectionHistory {
  if (!isElectionState(state)) return before;
  const { currentTerm: term, votedFor, role } = state;
  const lastTerm = before.terms[name] ?? 0;
  const termVotes = before.votes[term] ?? {};
  const vote = termVotes[name] ?? votedFor;
  const leader = before.leaders[term] ?? (role.kind === 'leader' ? name : undefined);
  const isNew =
    lastTerm !== term || (vote !== null && vote !== termVotes[name]) || before.leaders[term] !== leader;
  const after: ElectionHistory = isNew
    ? {
        ...before,
        terms: { ...before.terms, [name]: term },
        votes: vote === null ? before.votes : { ...before.votes, [term]: { ...termVotes, [name]: vote } },
        leaders: leader === undefined ? before.leaders : { ...before.leaders, [term]: leader },
      }
    : before;
  const splitBrain =
    role.kind === 'leader' && leader !== name
      ? `${leader} and ${name} are both leaders of term ${term}.`
      : null;
  const violation = before.violation ?? splitBrain ?? findViolation(name, state, lastTerm, after, servers);
  const firstSplitBrain = before.splitBrain ?? splitBrain;
  return violation === before.violation && firstSplitBrain === before.splitBrain
    ? after
    : { ...after, violation, splitBrain: firstSplitBrain };
}

function findViolation(
  name: NodeId,
  { currentTerm: term, votedFor, role }: ElectionState,
  lastTerm: number,
  { votes, leaders }: ElectionHistory,
  servers: readonly NodeId[],
): string | null {
  // Negated, so that a term that isn't a number fails too.
  if (!(term >= lastTerm)) return `${name}’s term decreased from ${lastTerm} to ${term}.`;
  const termVotes = votes[term] ?? {};
  const vote = termVotes[name] ?? null;
  if (vote !== votedFor)
    return votedFor === null
      ? `${name} voted for ${vote} in term ${term}, but lost its record of the vote.`
      : `${name} voted for both ${vote} and ${votedFor} in term ${term}.`;
  if (role.kind === 'follower' && role.leader != null && role.leader !== leaders[term])
    return `${name} follows ${role.leader} in term ${term}, but ${role.leader} isn’t the leader of that term.`;
  const count = servers.filter((voter) => termVotes[voter] === name).length;
  return role.kind === 'leader' && count <= servers.length / 2
    ? `${name} became leader of term ${term} with only ${count} of ${servers.length} votes.`
    : null;
}

const isElectionState = (state: unknown): state is ElectionState =>
  typeof state === 'object' && state !== null && 'currentTerm' in state;

/** Describes the first violation of an election rule, or returns null. */
export const electionRuleViolation = ({ history }: Pick<GlobalState, 'history'>): string | null =>
  (history as ElectionHistory).violation;

/** Describes the first violation of Election Safety (two leaders in one term), or returns null. */
export const electionSafetyViolation = ({ history }: Pick<GlobalState, 'history'>): string | null =>
  (history as ElectionHistory).splitBrain;

/** Returns the latest term with a vote, and its winner, which may have stepped down since. */
export function latestTermAndWinner({
  history,
}: Pick<GlobalState, 'history'>): readonly [term: number, leader?: NodeId] {
  const { leaders, votes } = history as ElectionHistory;
  const latest = Math.max(0, ...Object.keys(votes).map(Number));
  return [latest, leaders[latest]];
}

/**
 * Reports that no leader was elected after all messages were delivered. Valid only without message loss, when
 * two of three servers are candidates with up-to-date logs, so that the third breaks the tie.
 */
export function findLeaderlessTerm({ packets, history }: GlobalState): string | null {
  const [latest, leader] = latestTermAndWinner({ history });
  const isQuiescent = packets.length === 0 && latest > 0;
  return isQuiescent && leader === undefined
    ? `All messages were delivered, but term ${latest} has no leader.`
    : null;
}
