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
  readonly message: string;
}

/**
 * Checks Raft's invariants during one run. Call `check` after every event. Its cost depends on what has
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
  check(node: NodeId, state: unknown, at: Time): InvariantViolation | undefined;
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
  readonly isReliable: boolean;
}

export interface CheckerOptions {
  /**
   * Whether to also compare the state machines of servers that have applied the same entries; true by
   * default.
   */
  readonly compareMachines?: boolean;
}

/** Checks the five properties of Figure 3 and the invariants on which they depend, and reports the first violation. */
export function createChecker({ compareMachines = true }: CheckerOptions = {}): InvariantChecker {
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
    ...(compareMachines ? [replicaConsistency()] : []),
  ];
  const views = new Map<NodeId, RaftServerView>();

  function report(invariant: string, message: string): InvariantViolation | undefined {
    if (reported.has(invariant)) return undefined;
    reported.add(invariant);
    return { invariant, message };
  }

  function checkRounds(
    node: NodeId,
    state: unknown,
    { role }: RaftServerView,
  ): InvariantViolation | undefined {
    if (role !== 'leader') return undefined;
    const message = onlyStartedRoundsAcknowledged.check(node, state as { readonly role: Partial<Leader> });
    return message === undefined ? undefined : report(onlyStartedRoundsAcknowledged.name, message);
  }

  return {
    committed,
    log() {
      const prefix = Array.from({ length: committed.last }, (_, offset) => committed.at(offset + 1)?.entry);
      const log = [...prefix, ...entries.logUpTo(entries.latest, committed.last + 1)];
      return { entries: log, isReliable: reported.size === 0 && !log.includes(undefined) };
    },
    check(node, state, at) {
      const after = observe(state);
      if (after === null) {
        if (views.delete(node)) for (const { onDown } of invariants) onDown?.(node);
        return undefined;
      }
      const before = views.get(node) ?? null;
      if (before !== null && isSame(before, after)) return checkRounds(node, state, after);
      const change = diffServerState(node, at, before, after);
      views.set(node, after);
      let first: InvariantViolation | undefined;
      for (const invariant of invariants) {
        const message = invariant.check(change);
        if (message !== undefined) first ??= report(invariant.name, message);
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
  const watched = world.nodes.map((node) => ({
    node,
    view: world.view(node),
    state: null as unknown,
    starts: 0,
  }));
  return () => {
    for (const last of watched) {
      const { node, view } = last;
      const { starts } = view;
      const state = view.status === 'down' ? null : view.state;
      if (state === last.state && starts === last.starts) continue;
      // The server restarted between two checks, so its earlier state no longer counts.
      if (starts !== last.starts) checker.check(node, null, world.now);
      last.state = state;
      last.starts = starts;
      const violation = checker.check(node, state, world.now);
      if (violation) return violation;
    }
    return undefined;
  };
}

/** Most messages change a server's state, but often no part of it that an invariant reads. */
const isSame = (a: RaftServerView, b: RaftServerView): boolean =>
  a.log === b.log &&
  a.commitIndex === b.commitIndex &&
  a.currentTerm === b.currentTerm &&
  a.role === b.role &&
  a.votedFor === b.votedFor &&
  a.lastApplied === b.lastApplied &&
  a.machine === b.machine;
