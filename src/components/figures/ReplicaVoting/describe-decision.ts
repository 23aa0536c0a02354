import type { VoteDecision, ReplicaReport } from '../../../systems/voting/index.ts';
import { subjectOf } from '../../../lib/text/subject.ts';

export type Cents = number;

/** Describes the voter's decision, which is based on the reports alone. */
export function describeDecision(
  reports: readonly ReplicaReport<Cents>[],
  decision: VoteDecision<Cents>,
  delivered: number,
): string {
  const size = reports.length;
  if (delivered === 0) return `Nothing has been applied. The balance is 0${size > 1 ? ' everywhere' : ''}.`;
  const lagging = describeReplicas(decision.lagging, 'lagging');
  if (decision.outcome === 'no-majority') return `No majority. ${whyNoMajority(reports)}${lagging}`;

  const { position, state, suspects } = decision;
  if (size === 1)
    return `After entry ${position}, the only replica reports ${formatEuros(state)}. There is nothing to compare it with.`;
  const agreeing = reports.filter((report) => report.position === position && report.state === state).length;
  const who =
    agreeing === size
      ? size === 2
        ? 'both replicas'
        : `all ${size} replicas`
      : `${agreeing} of ${size} replicas`;
  const ahead = reports.filter((report) => report.position > position).map(({ replica }) => replica);
  const asides =
    describeReplicas(suspects, 'suspected to be faulty') +
    lagging +
    describeReplicas(ahead, 'ahead of the majority');
  return `Agreed. After entry ${position}, ${who} report ${formatEuros(state)}.${asides}`;
}

/** Says whether the decision is correct, which the voter itself can't know. */
export function describeVoteCorrectness(decision: VoteDecision<Cents>, balances: readonly Cents[]): string {
  if (decision.outcome === 'no-majority') {
    return `The correct balance is ${formatEuros(balances.at(-1)!)}, but the voter only sees the reports.`;
  }
  const correct = balances[decision.position]!;
  return decision.state === correct
    ? `The correct balance is ${formatEuros(correct)}, so the voter is right.`
    : `The correct balance is ${formatEuros(correct)}. The voter is wrong, and can’t detect it.`;
}

export const formatEuros = (cents: Cents): string => String(cents / 100);

function whyNoMajority(reports: readonly ReplicaReport<Cents>[]): string {
  const furthest = Math.max(...reports.map(({ position }) => position));
  const latestReports = reports.filter(({ position }) => position === furthest);
  const states = new Set(latestReports.map(({ state }) => state));
  const needed = Math.floor(reports.length / 2) + 1;
  if (reports.length === 2 && states.size === 2) {
    return `After entry ${furthest}, the two replicas differ, and the voter can’t tell which is wrong.`;
  }
  if (states.size === 1) {
    const some = latestReports.length === 1 ? 'one replica has' : `${latestReports.length} replicas have`;
    return `Only ${some} reached entry ${furthest}, and a majority is ${needed}.`;
  }
  return `After entry ${furthest}, there are ${states.size} different balances, and none is reported by ${needed} of ${reports.length}.`;
}

function describeReplicas(replicas: readonly number[], what: string): string {
  if (replicas.length === 0) return '';
  const { name, verb } = subjectOf(replicas.map(String));
  return ` ${verb('Replica', 'Replicas')} ${name} ${verb('is', 'are')} ${what}.`;
}
