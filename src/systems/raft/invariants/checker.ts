import type { NodeId, Time, World } from '../../../sim/index.ts';
import { observe, type RaftServerView } from '../server-view.ts';
import type { Entry, Leader } from '../types.ts';
import { onlyStartedRoundsAcknowledged } from './acknowledged-rounds.ts';
import { diffServerState, type Invariant } from './state-change.ts';
import { createCommitHistory, type CommitHistory } from './commit-history.ts';
import { createEntryHistory } from './entry-history.ts';
import { electionSafety } from './election-safety.ts';
import { leaderAppendOnly } from './leader-append-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { logMatching } from './log-matching.ts';
import { monotonicity } from './monotonicity.ts';
import { oneVotePerTerm } from './one-vote.ts';
import { replicaConsistency } from './replica-consistency.ts';
import { stateMachineSafety } from './state-machine-safety.ts';

/** The name of a violated invariant, and a description of the violation. */
export interface InvariantViolation {
  readonly invariant: string;
  readonly sentence: string;
}

/**
 * Checks Raft's invariants during one run. Call `see` after every event. Its cost depends on what has
 * changed, not on the length of the logs.
 */
export interface InvariantChecker {
  /** The entries that are committed so far. */
  readonly committed: CommitHistory;
  log(): ClusterLog;
  /**
   * Checks the state of a server after an event. The state of a server that is down is null. Each invariant is reported
   * only once, so that it does not hide others.
   */
  see(node: NodeId, state: unknown, at: Time): InvariantViolation | undefined;
}

/** All committed entries, followed by those that the latest leader has appended. */
export interface ClusterLog {
  /**
   * An entry is undefined if it was never observed, because a server appended, committed and compacted it in
   * one step.
   */
  readonly entries: readonly (Entry<unknown> | undefined)[];
  /**
   * Whether the log is a reliable record of what took effect: no invariant was violated, and no entry is
   * missing.
   */
  readonly isCertain: boolean;
}

export interface CheckerOptions {
  /**
   * Whether to also compare the state machines of servers that have applied the same entries; true by
   * default.
   */
  readonly machines?: boolean;
}

/** Checks the five properties of Figure 3 and the invariants on which they depend, and reports the first violation. */
export function createChecker({ machines = true }: CheckerOptions = {}): InvariantChecker {
  const committed = createCommitHistory();
  const entries = createEntryHistory();
  const reported = new Set<string>();
  const invariants: readonly Invariant[] = [
    monotonicity(),
    oneVotePerTerm(),
    electionSafety(),
    leaderAppendOnly(),
    logMatching(entries),
    stateMachineSafety(committed, entries),
    leaderCompleteness(committed),
    ...(machines ? [replicaConsistency()] : []),
  ];
  const known = new Map<NodeId, RaftServerView>();

  function report(invariant: string, sentence: string): InvariantViolation | undefined {
    if (reported.has(invariant)) return undefined;
    reported.add(invariant);
    return { invariant, sentence };
  }

  function checkRounds(
    node: NodeId,
    state: unknown,
    { role }: RaftServerView,
  ): InvariantViolation | undefined {
    if (role !== 'leader') return undefined;
    const sentence = onlyStartedRoundsAcknowledged.check(node, state as { readonly role: Partial<Leader> });
    return sentence === undefined ? undefined : report(onlyStartedRoundsAcknowledged.name, sentence);
  }

  return {
    committed,
    log() {
      const known = Array.from({ length: committed.last }, (_, at) => committed.at(at + 1)?.entry);
      const log = [...known, ...entries.logUpTo(entries.latest, committed.last + 1)];
      return { entries: log, isCertain: reported.size === 0 && !log.includes(undefined) };
    },
    see(node, state, at) {
      const after = observe(state);
      if (after === null) {
        if (known.delete(node)) for (const { onDown: down } of invariants) down?.(node);
        return undefined;
      }
      const before = known.get(node) ?? null;
      if (before !== null && isSame(before, after)) return checkRounds(node, state, after);
      const change = diffServerState(node, at, before, after);
      known.set(node, after);
      let first: InvariantViolation | undefined;
      for (const invariant of invariants) {
        const sentence = invariant.check(change);
        if (sentence !== undefined) first ??= report(invariant.name, sentence);
      }
      return first ?? checkRounds(node, state, after);
    },
  };
}

/** Connects a checker to a world. Call the returned function after every event and every intervention. */
export function watchInvariants(
  world: World,
  checker: InvariantChecker = createChecker(),
): () => InvariantViolation | undefined {
  const seen = world.nodes.map((node) => ({
    node,
    view: world.view(node),
    state: null as unknown,
    starts: 0,
  }));
  return () => {
    for (const last of seen) {
      const { node, view } = last;
      const { starts } = view;
      const state = view.status === 'down' ? null : view.state;
      if (state === last.state && starts === last.starts) continue;
      // The server restarted between two checks, so its earlier state no longer counts.
      if (starts !== last.starts) checker.see(node, null, world.now);
      last.state = state;
      last.starts = starts;
      const violation = checker.see(node, state, world.now);
      if (violation) return violation;
    }
    return undefined;
  };
}

/** Most messages change a server's state, but often no part of it that an invariant reads. */
const isSame = (one: RaftServerView, other: RaftServerView): boolean =>
  one.log === other.log &&
  one.commitIndex === other.commitIndex &&
  one.currentTerm === other.currentTerm &&
  one.role === other.role &&
  one.votedFor === other.votedFor &&
  one.lastApplied === other.lastApplied &&
  one.machine === other.machine;
