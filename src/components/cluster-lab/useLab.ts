import { useCallback, useEffect, useMemo, useRef, useState } from 'react';
import type { Intervention, Scenario, Time } from '../../sim/index.ts';
import type { NoRun, Run } from '../../features/cluster-lab/engine.ts';
import * as labs from '../../features/cluster-lab/lab.ts';
import type { Lab, Which } from '../../features/cluster-lab/lab.ts';
import type { Moment } from '../../figures/playhead.ts';
import type { Answers } from '../../features/exercise/answers.ts';
import { createLive, useSettled, type Clock, type Live } from '../figures/inspector/live.ts';
import { hasUnfinishedRun } from '../../grading/sandbox/unfinished-runs.ts';
import { engineFor } from '../../features/cluster-lab/engine-for.ts';
import { storedNode } from '../../features/exercise/stored.ts';
import { useRuns, type Runs } from './useRuns.ts';

/**
 * How far a run goes if its scenario does not say so, how far ahead of the reader it stays, in which steps it grows,
 * and how much further it goes on request, in milliseconds of its own time.
 */
const least = 3_000;
const ahead = 400;
const stride = 500;
const further = 5_000;

/** The state and the actions of the lab, without its appearance. */
export function useLab(opening: () => Lab, ownFirst: boolean) {
  const [live] = useState(() => createLive(opening()));
  const lab = useSettled(live);
  // Code that froze the page last time must not run again just because the address asks for it.
  const [isPaused, setIsPaused] = useState(
    () => ownFirst && storedNode() !== undefined && hasUnfinishedRun(),
  );
  const [own, setOwn] = useState<Answers | null>(() => (ownFirst && !isPaused && storedNode()) || null);
  const [asked, setAsked] = useState<Time>(() => labs.scenarioOf(lab).until ?? least);
  const past = useRef<Lab[]>([]);

  const { futures, moment, arrival } = lab;
  const scenarios = useMemo(
    () => (futures.kind === 'two' ? [futures.first, futures.second] : [futures.first]),
    [futures],
  );
  const until = Math.max(
    asked,
    ...scenarios.map((scenario) => scenario.until ?? 0),
    Math.ceil((moment.time + ahead) / stride) * stride,
  );
  const engineOf = useMemo(() => engineFor(own), [own]);
  const runs = useRuns(scenarios, until, engineOf);
  const { shown, other, problem } = useShown(lab, runs);

  useEffect(() => {
    if (arrival === null || !shown.fresh) return;
    const { recording, running } = shown.fresh;
    if (labs.reaches(recording, arrival, moment)) live.settle(labs.arrive(live.now(), recording));
    else if (!running) setAsked((asked) => asked + further);
  }, [live, arrival, moment, shown.fresh]);

  /** Changes the lab in a way that the reader can undo. */
  const change = useCallback(
    (to: (lab: Lab) => Lab) => {
      const lab = live.now();
      past.current = [...past.current.slice(-49), lab];
      live.settle(to(lab));
    },
    [live],
  );
  const recording = useRef(shown.run?.recording);
  recording.current = shown.run?.recording;

  const actions = useMemo(
    () => ({
      look: (moment: Moment) => live.settle(labs.look(live.now(), moment)),
      act(what: readonly Intervention[]) {
        const now = recording.current;
        if (now) change((lab) => labs.act(lab, now, what));
      },
      rewrite: (scenario: Scenario) => change((lab) => labs.reopen(lab, scenario)),
      retry: (to: Partial<Omit<Scenario, 'script'>>) => change((lab) => labs.retry(lab, to)),
      show: (which: Which) => live.settle(labs.show(live.now(), which)),
      keep: () => change(labs.keepShown),
      undo() {
        const before = past.current.pop();
        if (before) live.settle(before);
      },
      runOn: () => setAsked((asked) => Math.max(asked, recording.current?.until ?? 0) + further),
      runAnswer(answers: Answers | null) {
        setIsPaused(false);
        setOwn(answers);
      },
    }),
    [live, change],
  );
  const clock = useMemo(() => clockOf(live), [live]);
  return {
    lab,
    clock,
    own,
    /** Whether the lab runs the course's code because the last run of the learner's code never finished. */
    isPaused,
    scenario: labs.scenarioOf(lab),
    run: shown.run,
    other,
    problem,
    canUndo: past.current.length > 0,
    ...actions,
  };
}

export type LabController = ReturnType<typeof useLab>;

/** After a change, the clock stops until the new run is there, so that the reader stays at the same moment. */
function clockOf({ now, settled, glide, settle, become, subscribe }: Live<Lab>): Clock {
  const goes = () => now().arrival === null;
  return {
    now: () => now().moment,
    settled: () => settled().moment,
    glide: (to) => goes() && glide(labs.look(now(), to)),
    settle: (to) => goes() && settle(to && labs.look(now(), to)),
    become: (to) => become(labs.look(now(), to)),
    subscribe,
  };
}

/** After a change, shows the previous run until the new one is there. Both are the same up to the current moment. */
function useShown(lab: Lab, runs: Runs) {
  const last = useRef<Run>(undefined);
  const found = runs.get(labs.scenarioOf(lab));
  const fresh = isRun(found) ? found : undefined;
  const isThere = fresh && (lab.arrival === null || labs.reaches(fresh.recording, lab.arrival, lab.moment));
  if (isThere) last.current = fresh;
  const { futures } = lab;
  const beside =
    futures.kind === 'two' ? runs.get(futures.shown === 'first' ? futures.second : futures.first) : undefined;
  return {
    shown: { run: last.current, fresh },
    other: isRun(beside) ? beside : undefined,
    problem: found !== undefined && !isRun(found) ? found.sentence : undefined,
  };
}

const isRun = (run: Run | NoRun | undefined): run is Run => run !== undefined && 'recording' in run;
