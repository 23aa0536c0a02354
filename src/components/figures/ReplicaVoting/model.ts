import {
  reportsAfter,
  vote,
  type VoteDecision,
  type ReplicaFault,
  type ReplicaGroup,
  type StateMachine,
} from '../../../systems/voting/index.ts';
import { describeDecision, describeVoteCorrectness, type Cents } from './describe-decision.ts';

/** What the learner sets: how many replicas, how many of them are faulty, and what goes wrong. */
export interface VotingSettings {
  readonly replicas: number;
  readonly faulty: number;
  readonly kinds: readonly FaultKind[];
  readonly commonBug: boolean;
}

export const faultKinds = ['wrong-value', 'skipped-input', 'lagging'] as const;
export type FaultKind = (typeof faultKinds)[number];

export interface VotingState {
  readonly settings: VotingSettings;
  /** How many entries of the log have been sent to the replicas. */
  readonly delivered: number;
}

export const initialState: VotingState = {
  settings: { replicas: 3, faulty: 1, kinds: ['wrong-value'], commonBug: false },
  delivered: 5,
};

export interface ReplicaRow {
  readonly replica: number;
  readonly voteStatus: ReplicaVoteStatus;
  /** One for each log entry; undefined where the replica has not applied it. */
  readonly cells: readonly (BalanceCell | undefined)[];
}

/** What the voter concludes about a replica. */
export type ReplicaVoteStatus = 'agrees' | 'suspect' | 'lagging' | 'ahead' | 'undecided';

export interface BalanceCell {
  readonly balance: Cents;
  /** Whether the balance differs from the correct one. */
  readonly wrong: boolean;
  readonly injectedFault?: 'wrong-value' | 'skipped-input' | 'common-bug';
}

export interface VotingView {
  readonly lanes: readonly ReplicaRow[];
  /** The correct balance after each entry that was sent. */
  readonly correctBalances: readonly Cents[];
  readonly description: string;
  readonly correctnessNote: string;
}

type Command = Cents;

/** A withdrawal is a negative amount here. The log never overdraws the account. */
const account: StateMachine<Cents, Command, undefined> = {
  initial: 0,
  apply: (balance, amount) => ({ state: balance + amount, output: undefined }),
};

export const transactionAmounts: readonly Command[] = [
  100_00, 40_00, -25_00, 60_00, -80_00, 35_00, -10_00, 55_00,
];

export const isLogDelivered = ({ delivered }: VotingState): boolean =>
  delivered === transactionAmounts.length;

export const deliverNextLogEntry = (voting: VotingState): VotingState =>
  isLogDelivered(voting) ? voting : { ...voting, delivered: voting.delivered + 1 };

/** Limits the number of faulty replicas to the number of replicas. */
export function changeSettings(voting: VotingState, changes: Partial<VotingSettings>): VotingState {
  const settings = { ...voting.settings, ...changes };
  return { ...voting, settings: { ...settings, faulty: Math.min(settings.faulty, settings.replicas) } };
}

export function toggleFaultKind(voting: VotingState, kind: FaultKind): VotingState {
  const { kinds } = voting.settings;
  const toggled = faultKinds.filter((each) => (each === kind) !== kinds.includes(each));
  return changeSettings(voting, { kinds: toggled });
}

export function buildVotingView({ settings, delivered }: VotingState): VotingView {
  const faults = faultsOf(settings);
  const group: Group = { machine: account, log: transactionAmounts, replicas: settings.replicas, faults };
  const correctBalances = histories({ ...group, replicas: 1, faults: [] }, delivered)[0]!;
  const reports = reportsAfter(group, delivered);
  const decision = vote(reports);

  const lanes = histories(group, delivered).map((balances, index): ReplicaRow => {
    const replica = index + 1;
    return {
      replica,
      voteStatus: voteStatusOf(decision, replica, reports[index]!.position),
      cells: transactionAmounts.map((_, entry) => {
        const balance = balances[entry];
        if (balance === undefined) return undefined;
        return {
          balance,
          wrong: balance !== correctBalances[entry],
          injectedFault: injectedFault(faults, replica, entry + 1),
        };
      }),
    };
  });
  return {
    lanes,
    correctBalances,
    description: describeDecision(reports, decision, delivered),
    correctnessNote: describeVoteCorrectness(decision, [0, ...correctBalances]),
  };
}

type Group = ReplicaGroup<Cents, Command, undefined>;

/** For each replica its balance after entry 1, 2, …, up to the last one it applied. */
function histories(group: Group, delivered: number): Cents[][] {
  const balances: Cents[][] = Array.from({ length: group.replicas }, () => []);
  for (let count = 1; count <= delivered; count++) {
    reportsAfter(group, count).forEach(({ position, state }, index) => {
      if (position > 0) balances[index]![position - 1] = state;
    });
  }
  return balances;
}

function voteStatusOf(decision: VoteDecision<Cents>, replica: number, position: number): ReplicaVoteStatus {
  if (decision.lagging.includes(replica)) return 'lagging';
  if (decision.outcome === 'no-majority') return 'undecided';
  if (decision.suspects.includes(replica)) return 'suspect';
  return position > decision.position ? 'ahead' : 'agrees';
}

/**
 * The last replicas of the group are the faulty ones. No two of them fail in the same way, because disk
 * failures and operator errors are independent. A common bug isn't.
 */
function faultsOf({ replicas, faulty, kinds, commonBug }: VotingSettings): ReplicaFault<Cents>[] {
  const healthy = replicas - faulty;
  // Assign faults round-robin, until every faulty replica has a fault and every kind of fault has a replica.
  const faultCount = faulty > 0 && kinds.length > 0 ? Math.max(faulty, kinds.length) : 0;
  const assigned = Array.from({ length: faultCount }, (_, index) =>
    fault(kinds[index % kinds.length]!, healthy + 1 + (index % faulty), index % faulty),
  );
  const bug: ReplicaFault<Cents> = {
    replica: 'all',
    kind: 'wrong-value',
    position: bugPosition,
    corrupt: (balance) => balance + 80_00,
  };
  return commonBug ? [...assigned, bug] : assigned;
}

/** With the common bug, the withdrawal of 80 is never applied. */
const bugPosition = 5;
const skippedPositions = [3, 6, 4, 7, 2, 5, 8] as const;

function fault(kind: FaultKind, replica: number, index: number): ReplicaFault<Cents> {
  switch (kind) {
    case 'wrong-value':
      return { replica, kind, position: 3 + (index % 3), corrupt: (balance) => balance + 7_00 * (index + 1) };
    case 'skipped-input':
      return { replica, kind, position: skippedPositions[index]! };
    case 'lagging':
      return { replica, kind, by: 1 + ((index + 1) % 2) };
  }
}

function injectedFault(
  faults: readonly ReplicaFault<Cents>[],
  replica: number,
  entry: number,
): BalanceCell['injectedFault'] {
  const replicaFault = faults.find(
    (each) => each.kind !== 'lagging' && each.replica === replica && each.position === entry,
  );
  if (replicaFault && replicaFault.kind !== 'lagging') return replicaFault.kind;
  return faults.some((each) => each.replica === 'all') && entry === bugPosition ? 'common-bug' : undefined;
}
