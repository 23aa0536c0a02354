import { startOfRun, playheadAfterEvents, playheadAt, type Playhead } from '../../figures/playhead.ts';
import { formatCount } from '../../lib/text/format-count.ts';
import {
  describeIntervention,
  type Intervention,
  type Recording,
  type Scenario,
  type Time,
} from '../../sim/index.ts';
import { playheadAfterAction, roundUpToStep } from './step-boundaries.ts';
import {
  insertInterventions,
  forkScenarioWithInterventions,
  withoutEventNumbers,
} from './insert-interventions.ts';

/**
 * The state of the cluster lab: one run, or two branches that diverge at some moment, and the moment that is
 * shown.
 */
export interface ClusterLabState {
  readonly branches: LabBranches;
  readonly playhead: Playhead;
  /** How many events of the shown run the learner has seen. An action before that point forks the run. */
  readonly seen: number;
  /** Where to go as soon as the new run gets there, or null. */
  readonly pendingSeek: SeekTarget | null;
  /** The failure in the link that opened the lab. It applies only to that link's scenario. */
  readonly testFailure?: { readonly scenario: Scenario; readonly message: string };
  /** What the learner last did. It applies only to the scenario that it produced. */
  readonly lastAction?: { readonly scenario: Scenario; readonly report: string };
}

export type LabBranches = SingleBranch | ForkedBranches;

export interface SingleBranch {
  readonly kind: 'one';
  readonly first: Scenario;
}

export interface ForkedBranches {
  readonly kind: 'two';
  readonly first: Scenario;
  readonly second: Scenario;
  /** The moment at which the branches diverge. */
  readonly from: Playhead;
  readonly shown: BranchName;
}

export type BranchName = 'first' | 'second';

export type SeekTarget =
  | { readonly to: 'time'; readonly time: Time }
  /** After this many events, and not before `time`. */
  | { readonly to: 'event'; readonly event: number; readonly time: Time }
  /** Immediately after the learner's last action. */
  | { readonly to: 'action'; readonly intervention: Intervention };

export const shownBranchOf = ({ branches }: ClusterLabState): BranchName =>
  branches.kind === 'two' ? branches.shown : 'first';

export const shownScenarioOf = ({ branches }: ClusterLabState): Scenario =>
  branches.kind === 'two' ? branches[branches.shown] : branches.first;

export function createLabState(first: Scenario): ClusterLabState {
  return {
    branches: { kind: 'one', first },
    playhead: startOfRun,
    seen: startOfRun.event,
    pendingSeek: null,
  };
}

/** Opens a scenario, and shows a time as soon as the run has reached it. */
export const createLabStateAt = (first: Scenario, time: Time): ClusterLabState => ({
  ...createLabState(first),
  pendingSeek: { to: 'time', time },
});

/** Shows a moment of the current run. */
export const withPlayhead = (lab: ClusterLabState, playhead: Playhead): ClusterLabState => ({
  ...lab,
  playhead,
  seen: Math.max(lab.seen, playhead.event),
  pendingSeek: null,
});

/** Moves to the pending seek target if the run has reached it. Otherwise, returns `lab` unchanged. */
export function applyPendingSeek(lab: ClusterLabState, recording: Recording): ClusterLabState {
  const { pendingSeek, playhead } = lab;
  if (pendingSeek === null || !hasReachedSeekTarget(recording, pendingSeek, playhead)) return lab;
  switch (pendingSeek.to) {
    case 'time':
      return withPlayhead(lab, playheadAt(recording, pendingSeek.time));
    case 'event': {
      const { event, time } = playheadAfterEvents(recording, pendingSeek.event);
      return withPlayhead(lab, { event, time: Math.max(time, pendingSeek.time) });
    }
    case 'action':
      return withPlayhead(lab, playheadAfterAction(recording, playhead, pendingSeek.intervention));
  }
}

export function hasReachedSeekTarget(
  { trace, until, halted }: Recording,
  pendingSeek: SeekTarget,
  playhead: Playhead,
): boolean {
  if (halted) return true;
  switch (pendingSeek.to) {
    case 'time':
      return until >= pendingSeek.time;
    case 'event':
      return trace.events.length >= pendingSeek.event && until >= pendingSeek.time;
    case 'action':
      return until >= playhead.time && trace.events.length >= playhead.event;
  }
}

/** Whether an action now would fork the run. */
export const wouldActionForkRun = ({ playhead, seen }: ClusterLabState): boolean => playhead.event < seen;

/**
 * Changes the shown run at the shown moment, with one intervention or several of the same kind.
 *
 * @param description what the action implies, as a sentence
 */
export function applyAction(
  lab: ClusterLabState,
  recording: Recording,
  interventions: readonly Intervention[],
  description?: string,
): ClusterLabState {
  const playhead = roundUpToStep(recording, lab.playhead);
  const point = { scenario: shownScenarioOf(lab), recording, playhead };
  const forks = wouldActionForkRun(lab);
  const scenario = (forks ? forkScenarioWithInterventions : insertInterventions)(point, interventions);
  const leftOut = point.scenario.script.length + interventions.length - scenario.script.length;
  const note =
    leftOut > 0 ? `This run leaves out ${formatCount(leftOut, 'later script line')}.` : description;
  return {
    branches: forks ? fork(lab.branches, scenario, playhead) : replaceShown(lab.branches, scenario),
    lastAction: { scenario, report: `${interventions.map(describeIntervention).join('; ')}. ${note ?? ''}` },
    playhead,
    seen: playhead.event,
    pendingSeek: { to: 'action', intervention: interventions[0]! },
  };
}

/** Keeps the first branch, and replaces the second. They diverge at the earliest moment that was changed. */
function fork(branches: LabBranches, second: Scenario, playhead: Playhead): LabBranches {
  const from =
    branches.kind === 'two' && branches.shown === 'second' ? earlier(branches.from, playhead) : playhead;
  return { kind: 'two', first: branches.first, second, from, shown: 'second' };
}

const earlier = (one: Playhead, other: Playhead): Playhead => (other.event < one.event ? other : one);

const replaceShown = (branches: LabBranches, scenario: Scenario): LabBranches =>
  branches.kind === 'one' ? { kind: 'one', first: scenario } : { ...branches, [branches.shown]: scenario };

/** Switches to a branch, at the same simulated time. */
export const showBranch = (lab: ClusterLabState, branch: BranchName): ClusterLabState =>
  lab.branches.kind === 'one' || lab.branches.shown === branch
    ? lab
    : {
        ...lab,
        branches: { ...lab.branches, shown: branch },
        seen: lab.branches.from.event,
        pendingSeek: { to: 'time', time: lab.playhead.time },
      };

/** Discards the branch that isn't shown. */
export const discardHiddenBranch = (lab: ClusterLabState): ClusterLabState => ({
  ...lab,
  branches: { kind: 'one', first: shownScenarioOf(lab) },
});

/** Replaces the scenario, and seeks to the simulated time that was shown. */
export const replaceScenario = (lab: ClusterLabState, scenario: Scenario): ClusterLabState =>
  createLabStateAt(scenario, lab.playhead.time);

/**
 * Reruns the script with different nodes, seed or rules. Its lines keep only their times, because the events
 * will differ.
 */
export const rerunWithScenarioSettings = (
  lab: ClusterLabState,
  change: Partial<Omit<Scenario, 'script'>>,
): ClusterLabState => {
  const scenario = shownScenarioOf(lab);
  return replaceScenario(lab, { ...scenario, ...change, script: withoutEventNumbers(scenario.script) });
};
