import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import type { Intervention, Scenario, Time } from '../../sim/index.ts';
import type { EngineFailure, EngineRunProgress } from '../../features/cluster-lab/simulation-engine.ts';
import * as labs from '../../features/cluster-lab/lab-state.ts';
import type { ClusterLabState, BranchName } from '../../features/cluster-lab/lab-state.ts';
import type { SourcesAsWritten } from '../../grading/verdict/sources-as-written.ts';
import {
  createAnimatedStore,
  useSettledState,
  type PlayheadStore,
  type AnimatedStore,
} from '../figures/inspector/animated-store.ts';
import { hasUnfinishedRun } from '../../grading/sandbox/crash-marker.ts';
import { selectEngineFactory } from '../../features/cluster-lab/select-engine.ts';
import { savedRaftServer } from '../../features/exercise/resolve-solutions.ts';
import { useScenarioRuns, type RunsByScenario } from './useScenarioRuns.ts';

/**
 * In milliseconds of simulated time: a run's length if its scenario gives none, how far the simulation stays
 * ahead of the playhead, the step in which it grows, and how much “Extend run” adds.
 */
const defaultDurationMs = 3_000;
const lookaheadMs = 400;
const growthStepMs = 500;
const extensionMs = 5_000;

/**
 * The lab's state and actions, without any rendering.
 *
 * @param initialCode the learner's server, if the lab starts with it
 */
export function useLabController(opening: () => ClusterLabState, initialCode: SourcesAsWritten | undefined) {
  const [store] = useState(() => createAnimatedStore(opening()));
  const lab = useSettledState(store);
  // Code that froze the page last time must not run again just because the URL requests it.
  const [isPaused, setIsPaused] = useState(() => initialCode !== undefined && hasUnfinishedRun());
  const [learnerCode, setLearnerCode] = useState<SourcesAsWritten | null>((!isPaused && initialCode) || null);
  const [requestedUntil, setRequestedUntil] = useState<Time>(
    () => labs.shownScenarioOf(lab).until ?? defaultDurationMs,
  );
  const undoStack = useRef<ClusterLabState[]>([]);

  const { branches, playhead, pendingSeek } = lab;
  const scenarios = useMemo(
    () => (branches.kind === 'two' ? [branches.first, branches.second] : [branches.first]),
    [branches],
  );
  const until = Math.max(
    requestedUntil,
    ...scenarios.map((scenario) => scenario.until ?? 0),
    Math.ceil((playhead.time + lookaheadMs) / growthStepMs) * growthStepMs,
  );
  const engineOf = useMemo(() => selectEngineFactory(learnerCode?.sources ?? null), [learnerCode]);
  const runs = useScenarioRuns(scenarios, until, engineOf);
  const { shown, other, problem } = useShownRun(lab, runs);

  useEffect(() => {
    if (pendingSeek === null || !shown.fresh) return;
    const { recording, running } = shown.fresh;
    if (labs.hasReachedSeekTarget(recording, pendingSeek, playhead))
      store.settle(labs.applyPendingSeek(store.now(), recording));
    else if (!running) setRequestedUntil((requestedUntil) => requestedUntil + extensionMs);
  }, [store, pendingSeek, playhead, shown.fresh]);

  /** Changes the lab in a way that the reader can undo. */
  const change = useCallback(
    (to: (lab: ClusterLabState) => ClusterLabState) => {
      const lab = store.now();
      undoStack.current = [...undoStack.current.slice(-49), lab];
      store.settle(to(lab));
    },
    [store],
  );
  const recording = useRef(shown.run?.recording);
  recording.current = shown.run?.recording;

  const actions = useMemo(
    () => ({
      act(interventions: readonly Intervention[], description?: string) {
        const now = recording.current;
        if (now) change((lab) => labs.applyAction(lab, now, interventions, description));
      },
      rewrite: (scenario: Scenario) => change((lab) => labs.replaceScenario(lab, scenario)),
      retry: (to: Partial<Omit<Scenario, 'script'>>) =>
        change((lab) => labs.rerunWithScenarioSettings(lab, to)),
      show: (branch: BranchName) => store.settle(labs.showBranch(store.now(), branch)),
      keep: () => change(labs.discardHiddenBranch),
      undo() {
        const before = undoStack.current.pop();
        if (before) store.settle(before);
      },
      runOn: () =>
        setRequestedUntil(
          (requestedUntil) => Math.max(requestedUntil, recording.current?.until ?? 0) + extensionMs,
        ),
      /** Reads the solution again, because the learner's own editor can have changed it. */
      async runLearnerCode() {
        const saved = await savedRaftServer();
        setIsPaused(false);
        setLearnerCode(saved ?? null);
      },
      runCourseCode() {
        setIsPaused(false);
        setLearnerCode(null);
      },
    }),
    [store, change],
  );
  const clock = useMemo(() => playheadStoreOf(store), [store]);
  return {
    lab,
    clock,
    own: learnerCode,
    /** Whether the lab runs the course's code because the last run of the learner's code never finished. */
    isPaused,
    scenario: labs.shownScenarioOf(lab),
    run: shown.run,
    /** Whether `run` is of the current code and script. Otherwise, the new run is pending or has failed. */
    isCurrent: shown.fresh !== undefined,
    other,
    problem,
    canUndo: undoStack.current.length > 0,
    ...actions,
  };
}

export type LabController = ReturnType<typeof useLabController>;

/**
 * After a change, the playhead is frozen until the new run is ready, so that the reader keeps their position.
 */
function playheadStoreOf({
  now,
  settled,
  animateTo,
  settle,
  subscribe,
}: AnimatedStore<ClusterLabState>): PlayheadStore {
  const canMove = () => now().pendingSeek === null;
  return {
    now: () => now().playhead,
    settled: () => settled().playhead,
    animateTo: (to) => canMove() && animateTo(labs.withPlayhead(now(), to)),
    settle: (to) => canMove() && settle(to && labs.withPlayhead(now(), to)),
    subscribe,
  };
}

/**
 * After a change, returns the previous run until the new one is ready. Both are the same up to the playhead.
 */
function useShownRun(lab: ClusterLabState, runs: RunsByScenario) {
  const last = useRef<EngineRunProgress>(undefined);
  const found = runs.get(labs.shownScenarioOf(lab));
  const fresh = isRun(found) ? found : undefined;
  const isReady =
    fresh &&
    (lab.pendingSeek === null || labs.hasReachedSeekTarget(fresh.recording, lab.pendingSeek, lab.playhead));
  // Each version of a run is indexed and described anew, so skip the progress reports of one that is already shown.
  const isProgress = fresh?.running && fresh.scenario === last.current?.scenario && lab.pendingSeek === null;
  if (isReady && !isProgress) last.current = fresh;
  const { branches } = lab;
  const otherRun =
    branches.kind === 'two'
      ? runs.get(branches.shown === 'first' ? branches.second : branches.first)
      : undefined;
  return {
    shown: { run: last.current, fresh },
    other: isRun(otherRun) ? otherRun : undefined,
    problem: found !== undefined && !isRun(found) ? found.message : undefined,
  };
}

const isRun = (run: EngineRunProgress | EngineFailure | undefined): run is EngineRunProgress =>
  run !== undefined && 'recording' in run;
