import { vote, type ReplicaReport as ExerciseReport } from '#solution/state-machines/majority-vote';
import type { ReplicaReport, VoteDecision } from '../../voting/index.ts';
import type { LearnerExports } from '../exercise-system.ts';
import { withReferenceFallback } from '../reference-fallback.ts';

/** Account name → balance. The exercise uses a `Map`, but the simulator requires plain data. */
export type PlainBalances = Readonly<Record<string, number>>;
type Reports = readonly ReplicaReport<PlainBalances>[];

const toExerciseReport = (report: Reports[number]): ExerciseReport => ({
  ...report,
  state: new Map(Object.entries(report.state)),
});

/** The `vote` of a solution to `state-machines/majority-vote`, or the reference's if there's none, on plain data. */
export function learnerVote(
  own: LearnerExports,
  onFallback: (name: string) => void,
): (reports: Reports) => VoteDecision<PlainBalances> {
  // The reports are converted after they've been frozen, because a solution is allowed to sort them in place.
  const onCopies = (decide: unknown) =>
    typeof decide === 'function'
      ? (reports: Reports) => (decide as typeof vote)(reports.map(toExerciseReport))
      : undefined;
  const parts = withReferenceFallback({ vote: onCopies(own['vote']) }, { vote: onCopies(vote)! }, onFallback);
  return (reports) => {
    const decision = parts.vote(reports);
    return decision.outcome === 'majority'
      ? { ...decision, state: Object.fromEntries(decision.state) }
      : decision;
  };
}
