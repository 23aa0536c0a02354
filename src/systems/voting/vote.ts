import {
  vote as voteOnBalances,
  type Decision as DecisionOnBalances,
  type Report as ReportOfBalances,
} from '#solution/state-machines/majority-vote';
import { sameState } from '../../lib/data/deep-equal.ts';

/** What a replica reports, and what a voter concludes: as in the exercise, but its machine may have any kind of state. */
export interface Report<State> extends WithState<ReportOfBalances, State> {}
export type Decision<State> = WithState<DecisionOnBalances, State>;

type WithState<Type, State> = Type extends { readonly state: unknown }
  ? Omit<Type, 'state'> & { readonly state: State }
  : Type;

/** The exercise’s voter. It only compares balances, so in place of each state it gets the number of the first equal one. */
export function vote<State>(reports: readonly Report<State>[]): Decision<State> {
  const firstLike = (state: State) => reports.findIndex((other) => sameState(other.state, state));
  const decision = voteOnBalances(
    reports.map((report) => ({ ...report, state: { first: firstLike(report.state) } })),
  );
  if (decision.outcome === 'undecidable') return decision;
  return { ...decision, state: reports[decision.state['first']!]!.state };
}
