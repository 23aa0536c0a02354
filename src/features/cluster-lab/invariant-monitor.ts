import { createChecker, checkEvent, checkLinearizability } from '../../systems/raft/index.ts';
import { kept, type CheckResult, type Trace } from '../../sim/index.ts';

/** An invariant that a run broke. */
export interface Violation {
  readonly invariant: string;
  readonly sentence: string;
  /** The number of events in the trace up to and including the one that broke it. */
  readonly after: number;
}

/** An invariant, and whether the run kept it so far. */
export type JudgedInvariant = CheckResult<Violation> & { readonly invariant: string };

/** The clients’ answers are those of a single machine. */
export const linearizability = 'Linearizability';

/** The invariants that are always shown to the reader, broken or not: the five properties of Figure 3, and what clients see. */
const shown = [
  'Election Safety',
  'Leader Append-Only',
  'Log Matching',
  'Leader Completeness',
  'State Machine Safety',
  linearizability,
];

/** A node returns only what a node may return. */
export const rulesOfTheWorld = 'Simulator rules';

export interface InvariantMonitor {
  /** Checks the new events of the trace. Returns false if `enough` stopped it; the next call continues there. */
  look(trace: Trace, enough?: () => boolean): boolean;
  /** The invariants that are always shown, and all others that are broken. */
  judged(): readonly JudgedInvariant[];
}

/** The first violation of each invariant, in the order of the run. */
export const violationsIn = (judged: readonly JudgedInvariant[]): readonly Violation[] =>
  judged.filter((each) => each.kind === 'broken').sort((one, other) => one.after - other.after);

/** The states and answers of the nodes can be read. A learner’s node may have a state that no Raft server can have. */
export const readable = 'Valid server states';

/** Checks a run while it grows. Each call receives the same run with more events, and each event is checked once. */
export function createInvariantMonitor(): InvariantMonitor {
  const checker = createChecker();
  const found: Violation[] = [];
  let seen = 0;
  let answered = 0;
  let answers: ReturnType<typeof checkLinearizability> = kept;

  const isFound = (invariant: string) => found.some((violation) => violation.invariant === invariant);
  const note = (invariant: string, sentence: string, after: number) => {
    if (!isFound(invariant)) found.push({ invariant, sentence, after });
  };
  /** Reports a state that cannot be read, but only once. */
  const reading = (after: number, look: () => void) => {
    if (isFound(readable)) return;
    try {
      look();
    } catch (error) {
      const why = (error as Error).message;
      note(
        readable,
        `From here on, the invariants cannot be checked: a server’s state isn’t a valid Raft state (${why}).`,
        after,
      );
    }
  };

  function lookAtEvent({ events }: Trace, index: number): void {
    const event = events[index]!;
    reading(index + 1, () => {
      const broken = checkEvent(events, index, checker);
      if (broken) note(broken.invariant, broken.sentence, index + 1);
    });
    if (event.kind === 'broke') note(rulesOfTheWorld, event.sentence, index + 1);
  }

  function lookAtAnswers(trace: Trace): void {
    const count = trace.events.filter(({ kind }) => kind === 'return').length;
    if (count === answered) return;
    answered = count;
    answers = checkLinearizability(trace, checker.log());
    if (answers.kind === 'broken') note(linearizability, answers.sentence, answers.event + 1);
  }

  function judge(invariant: string): JudgedInvariant {
    const violation = found.find((each) => each.invariant === invariant);
    if (violation) return { kind: 'broken', ...violation };
    if (isFound(readable))
      return { invariant, kind: 'unknown', sentence: 'Part of this run couldn’t be checked.' };
    // A wrong answer is among the violations.
    if (invariant === linearizability && answers.kind === 'unknown') return { invariant, ...answers };
    return { invariant, kind: 'kept' };
  }

  return {
    look(trace, enough = () => false) {
      while (seen < trace.events.length) {
        lookAtEvent(trace, seen++);
        if (seen % 64 === 0 && enough()) return false;
      }
      if (!isFound(linearizability)) reading(trace.events.length, () => lookAtAnswers(trace));
      return true;
    },
    judged: () => [...new Set([...shown, ...found.map(({ invariant }) => invariant)])].map(judge),
  };
}
