import type { NodeId, Time, World } from '../../../sim/index.ts';
import { observe, type Observed } from '../server-view.ts';
import type { Entry, Leader } from '../types.ts';
import { acknowledgedRounds } from './acknowledged-rounds.ts';
import { changeOf, type Invariant } from './change.ts';
import { createCommitted, type Committed } from './committed.ts';
import { createEntries } from './entries.ts';
import { electionSafety } from './election-safety.ts';
import { leaderAppendOnly } from './leader-append-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { logMatching } from './log-matching.ts';
import { monotonicity } from './monotonicity.ts';
import { oneVote } from './one-vote.ts';
import { sameMachine } from './replica-consistency.ts';
import { stateMachineSafety } from './state-machine-safety.ts';

/** The first invariant that a run broke, and a sentence that says how. */
export interface InvariantViolation {
  readonly invariant: string;
  readonly sentence: string;
}

/**
 * Checks the servers of one run. Call `see` after every event. Its cost depends on what has changed, not on the length
 * of the logs.
 */
export interface Checker {
  /** The entries that are committed so far. */
  readonly committed: Committed;
  log(): ClusterLog;
  /**
   * Checks the state of a server after an event. The state of a server that is down is null. Each invariant is reported
   * only once, so that it does not hide others.
   */
  see(node: NodeId, state: unknown, at: Time): InvariantViolation | undefined;
}

/** All committed entries, and those that the latest leader has added to them. */
export interface ClusterLog {
  /** Undefined is an entry that no server ever showed, because it appended, committed and compacted it in one step. */
  readonly entries: readonly (Entry<unknown> | undefined)[];
  /** Whether it shows what took effect: no invariant is broken, and no entry is missing. */
  readonly isCertain: boolean;
}

export interface CheckerOptions {
  /** Whether to also compare the machines of servers that have applied the same entries; true by default. */
  readonly machines?: boolean;
}

/** Checks the five properties of Figure 3 and the invariants on which they depend, and reports the first violation. */
export function createChecker({ machines = true }: CheckerOptions = {}): Checker {
  const committed = createCommitted();
  const entries = createEntries();
  const reported = new Set<string>();
  const invariants: readonly Invariant[] = [
    monotonicity(),
    oneVote(),
    electionSafety(),
    leaderAppendOnly(),
    logMatching(entries),
    stateMachineSafety(committed, entries),
    leaderCompleteness(committed),
    ...(machines ? [sameMachine()] : []),
  ];
  const known = new Map<NodeId, Observed>();

  function report(invariant: string, sentence: string): InvariantViolation | undefined {
    if (reported.has(invariant)) return undefined;
    reported.add(invariant);
    return { invariant, sentence };
  }

  function checkRounds(node: NodeId, state: unknown, { role }: Observed): InvariantViolation | undefined {
    if (role !== 'leader') return undefined;
    const sentence = acknowledgedRounds.broken(node, state as { readonly role: Partial<Leader> });
    return sentence === undefined ? undefined : report(acknowledgedRounds.name, sentence);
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
        if (known.delete(node)) for (const { down } of invariants) down?.(node);
        return undefined;
      }
      const before = known.get(node) ?? null;
      if (before !== null && isSame(before, after)) return checkRounds(node, state, after);
      const change = changeOf(node, at, before, after);
      known.set(node, after);
      let first: InvariantViolation | undefined;
      for (const invariant of invariants) {
        const sentence = invariant.broken(change);
        if (sentence !== undefined) first ??= report(invariant.name, sentence);
      }
      return first ?? checkRounds(node, state, after);
    },
  };
}

/** Watches a world. Call the returned function after every event and every manual change. */
export function watch(
  world: World,
  checker: Checker = createChecker(),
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
      const broken = checker.see(node, state, world.now);
      if (broken) return broken;
    }
    return undefined;
  };
}

/** Most messages change a server's state, but often no part of it that an invariant reads. */
const isSame = (one: Observed, other: Observed): boolean =>
  one.log === other.log &&
  one.commitIndex === other.commitIndex &&
  one.currentTerm === other.currentTerm &&
  one.role === other.role &&
  one.votedFor === other.votedFor &&
  one.lastApplied === other.lastApplied &&
  one.machine === other.machine;
