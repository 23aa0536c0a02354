import type { LabLink } from '../../systems/raft/index.ts';
import { printScenario, type Time } from '../../sim/index.ts';
import { createLabState, shownBranchOf, type SeekTarget, type ClusterLabState } from './lab-state.ts';
import { parseLabScenario } from './parse-lab-scenario.ts';

/**
 * The lab state that a link describes. The link's moment is shown once the run reaches it.
 *
 * @throws Error with a message for the learner if a scenario doesn't parse
 */
export function labStateFromLink({ scenario, branch, event, time, testFailure }: LabLink): ClusterLabState {
  const lab = createLabState(parseLabScenario(scenario));
  const from = { event: branch?.from ?? 0, time: 0 };
  const branches = branch
    ? ({
        kind: 'two',
        first: lab.branches.first,
        second: parseLabScenario(branch.scenario),
        from,
        shown: branch.shown ? 'second' : 'first',
      } as const)
    : lab.branches;
  return {
    ...lab,
    branches,
    pendingSeek: seekTargetOf(event, time),
    ...(testFailure !== undefined && { testFailure: { scenario: branches.first, message: testFailure } }),
  };
}

/** A link with only a time was written by hand or by an exercise, without knowing the run's events. */
function seekTargetOf(event: number | undefined, time: Time | undefined): SeekTarget | null {
  if (event !== undefined) return { to: 'event', event, time: time ?? 0 };
  return time === undefined ? null : { to: 'time', time };
}

/**
 * The content of a link to the lab's current state.
 *
 * @param usesLearnerCode whether the servers run the learner's code
 */
export function labStateToLink(lab: ClusterLabState, usesLearnerCode: boolean): LabLink {
  const { branches, playhead, testFailure } = lab;
  return {
    scenario: printScenario(branches.first),
    ...(branches.kind === 'two' && {
      branch: {
        scenario: printScenario(branches.second),
        from: branches.from.event,
        shown: shownBranchOf(lab) === 'second',
      },
    }),
    ...(playhead.event > 0 && { event: playhead.event, time: Math.round(playhead.time * 10) / 10 }),
    ...(usesLearnerCode && { usesSolution: usesLearnerCode }),
    ...(testFailure?.scenario === branches.first && { testFailure: testFailure.message }),
  };
}
