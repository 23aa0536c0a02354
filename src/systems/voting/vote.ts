import {
  vote as voteOnBalances,
  type Decision as DecisionOnBalances,
  type ReplicaReport as ReportOfBalances,
} from '#solution/state-machines/majority-vote';
import { deepEqual } from '../../lib/data/deep-equal.ts';

/** A replica's report. It's the exercise's type, generalized to any kind of state. */
export interface ReplicaReport<State> extends WithState<ReportOfBalances, State> {}
export type VoteDecision<State> = WithState<DecisionOnBalances, State>;

type WithState<Type, State> = Type extends { readonly state: unknown }
  ? Omit<Type, 'state'> & { readonly state: State }
  : Type;

/**
 * Majority voting with the exercise's solution. That compares only balances, so each state is replaced by the
 * index of the first equal one.
 */
export function vote<State>(reports: readonly ReplicaReport<State>[]): VoteDecision<State> {
  const indexOfState = (state: State) => reports.findIndex((other) => deepEqual(other.state, state));
  const decision = voteOnBalances(
    reports.map((report) => ({ ...report, state: new Map([['first', indexOfState(report.state)]]) })),
  );
  if (decision.outcome === 'no-majority') return decision;
  return { ...decision, state: reports[decision.state.get('first')!]!.state };
}
