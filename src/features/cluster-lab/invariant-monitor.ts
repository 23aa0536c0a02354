/**
 * Runtime verification for the cluster lab: checks Raft's safety invariants and linearizability
 * incrementally, as a trace grows.
 */
import { createChecker, checkEvent, checkLinearizability } from '../../systems/raft/index.ts';
import { ok, type CheckResult, type Trace } from '../../sim/index.ts';

/** A violation of an invariant in a run. */
export interface MonitoredViolation {
  readonly invariant: string;
  readonly message: string;
  /** The number of events in the trace, up to and including the violating one. */
  readonly after: number;
}

/** An invariant, and whether it has held so far. */
export type InvariantStatus = CheckResult<MonitoredViolation> & { readonly invariant: string };

/** The invariant that clients' responses could have come from a single machine. */
export const linearizabilityInvariantName = 'Linearizability';

/**
 * The invariants that are always listed: the five properties in Figure 3 of the Raft paper, and
 * linearizability.
 */
const alwaysListed = [
  'Election Safety',
  'Leader Append-Only',
  'Log Matching',
  'Leader Completeness',
  'State Machine Safety',
  linearizabilityInvariantName,
];

/** The invariant that a node's `step` doesn't throw, and returns only valid effects. */
export const simulatorRulesInvariantName = 'Simulator rules';

export interface InvariantMonitor {
  /**
   * Checks the trace's new events. Returns false if `shouldYield` interrupted it; the next call resumes
   * there.
   */
  check(trace: Trace, shouldYield?: () => boolean): boolean;
  /** The invariants that are always listed, and any others that were violated. */
  statuses(): readonly InvariantStatus[];
}

/** The first violation of each invariant, in the order of the run. */
export const violationsIn = (statuses: readonly InvariantStatus[]): readonly MonitoredViolation[] =>
  statuses.filter((each) => each.kind === 'violated').sort((one, other) => one.after - other.after);

/** The invariant that nodes' states and responses are well formed. A learner's node can have any state. */
export const validStatesInvariantName = 'Valid server states';

/**
 * Each call to `check` must receive the same run, with the same or more events. Each event is checked once.
 */
export function createInvariantMonitor(): InvariantMonitor {
  const checker = createChecker();
  const found: MonitoredViolation[] = [];
  let seen = 0;
  let responseCount = 0;
  let linearizabilityResult: ReturnType<typeof checkLinearizability> = ok;

  const isFound = (invariant: string) => found.some((violation) => violation.invariant === invariant);
  const note = (invariant: string, message: string, after: number) => {
    if (!isFound(invariant)) found.push({ invariant, message, after });
  };
  /** Runs a check, and reports a malformed state only once. */
  const guarded = (after: number, check: () => void) => {
    if (isFound(validStatesInvariantName)) return;
    try {
      check();
    } catch (error) {
      const reason = (error as Error).message;
      note(
        validStatesInvariantName,
        `From here on, the invariants cannot be checked: a server’s state isn’t a valid Raft state (${reason}).`,
        after,
      );
    }
  };

  function checkEventAt({ events }: Trace, index: number): void {
    const event = events[index]!;
    guarded(index + 1, () => {
      const broken = checkEvent(events, index, checker);
      if (broken) note(broken.invariant, broken.message, index + 1);
    });
    if (event.kind === 'error') note(simulatorRulesInvariantName, event.message, index + 1);
  }

  function checkResponses(trace: Trace): void {
    const count = trace.events.filter(({ kind }) => kind === 'return').length;
    if (count === responseCount) return;
    responseCount = count;
    linearizabilityResult = checkLinearizability(trace, checker.log());
    if (linearizabilityResult.kind === 'violated')
      note(linearizabilityInvariantName, linearizabilityResult.message, linearizabilityResult.event + 1);
  }

  function statusOf(invariant: string): InvariantStatus {
    const violation = found.find((each) => each.invariant === invariant);
    if (violation) return { kind: 'violated', ...violation };
    if (isFound(validStatesInvariantName))
      return { invariant, kind: 'unknown', message: 'Part of this run couldn’t be checked.' };
    // A linearizability violation was already handled above.
    if (invariant === linearizabilityInvariantName && linearizabilityResult.kind === 'unknown')
      return { invariant, ...linearizabilityResult };
    return { invariant, kind: 'ok' };
  }

  return {
    check(trace, shouldYield = () => false) {
      while (seen < trace.events.length) {
        checkEventAt(trace, seen++);
        if (seen % 64 === 0 && shouldYield()) return false;
      }
      if (!isFound(linearizabilityInvariantName)) guarded(trace.events.length, () => checkResponses(trace));
      return true;
    },
    statuses: () => [...new Set([...alwaysListed, ...found.map(({ invariant }) => invariant)])].map(statusOf),
  };
}
