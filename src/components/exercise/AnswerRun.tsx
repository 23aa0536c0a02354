import { Suspense, useEffect, useMemo, useState } from 'react';
import { createPortal } from 'react-dom';
import { everyOrder, scenarioOf, systems, usualOf } from '../../systems/harness/index.ts';
import type { TestVerdict, Verdict } from '../../grading/verdict/verdict.ts';
import type { Feedback } from '../../features/exercise/feedback.ts';
import { caseOfProof, caseOfRun } from '../../features/exercise/run-feedback.ts';
import { answersNow, startWith } from '../../features/exercise/current-solutions.ts';
import {
  simulateSolution,
  searchForCounterexample,
  type SimulationRequest,
  type Shown,
  type Tried,
} from '../../features/exercise/simulate.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';
import { Boundary } from '../ui/ErrorBoundary.tsx';
import { Run } from '../figures/Timeline/Timeline.tsx';
import { CopyRun } from './CopyRun.tsx';
import { SharedCode } from './SharedCode.tsx';
import { useSharedRun } from './useSharedRun.ts';

interface AnswerRunProps {
  readonly exercise: ExerciseSource;
  /** The learner's text when the typing paused last, and its tests as far as they are known. */
  readonly text: string;
  readonly tests: readonly TestVerdict[];
  /** The verdict of a check of this text. Each check gives a new one. */
  readonly verdict: Verdict | undefined;
  /** A harder scenario, which the learner has put together. */
  readonly harder: string | undefined;
  /** Where the code of a link is shown. */
  readonly place: Element | null;
  /** Replaces the learner's text, which goes into the history. */
  readonly onAdopt: (text: string) => void;
  /** Hears what the run tells, or that it tells nothing. */
  readonly onTold: (told: Feedback | undefined) => void;
}

/**
 * The learner's code in its system, at each pause in the typing. A check looks for the shortest run that breaks a promise. That run then plays
 * again and again, until it holds.
 */
export function AnswerRun(props: AnswerRunProps) {
  const { exercise, text, tests, verdict, harder, place, onAdopt, onTold } = props;
  const { id, stub } = exercise;
  const system = useMemo(() => systems.find((system) => system.exercise === id), [id]);
  const hasOrders = useMemo(() => everyOrder.some((orders) => orders.exercise === id), [id]);
  const [act, setAct] = useState<SimulationRequest | undefined>(
    () => system && { is: 'rehearsal', scenario: scenarioOf(system, []) },
  );
  const [shown, setShown] = useState<Shown>();
  const [noRun, setNoRun] = useState<string>();
  const [tried, setTried] = useState<Tried>();
  const { theirs, trouble, leave } = useSharedRun(id, system, (scenario) =>
    setAct({ is: 'shared', scenario }),
  );
  const answers = useMemo(
    () => (theirs ? Promise.resolve(theirs) : answersNow(id, system?.also, text)),
    [theirs, id, system, text],
  );

  useEffect(() => {
    if (!act) return;
    return startWith(answers, (answers) =>
      simulateSolution(
        id,
        answers,
        act,
        (run) => {
          setNoRun(undefined);
          setShown({ ...act, run });
        },
        (sentence, failure) => {
          // A text that does not run is being written, so nothing is told of it.
          const isTold = theirs !== undefined || failure?.kind === 'tampered';
          setNoRun(isTold ? sentence : undefined);
          if (isTold) setShown(undefined);
        },
      ),
    );
  }, [id, answers, act, theirs]);

  useEffect(() => {
    setTried(undefined);
    if (!verdict || verdict.tests.length === 0 || theirs) return;
    const usual = system && usualOf(system);
    return startWith(answers, (answers) =>
      searchForCounterexample(id, answers, usual, hasOrders, {
        onCrime: setAct,
        onHeld(tried) {
          setTried(tried);
          // What broke the code before, or what the learner has chosen, is worth more than a run that never did.
          setAct((act) => (usual && act?.is === 'rehearsal' ? { is: 'checked', scenario: usual } : act));
        },
      }),
    );
  }, [verdict]); // oxlint-disable-line react-hooks/exhaustive-deps -- once for each check

  useEffect(() => void (harder !== undefined && setAct({ is: 'harder', scenario: harder })), [harder]);

  const isSolved = verdict?.outcome === 'solved';
  const told = useMemo((): Feedback | undefined => {
    const trouble = noRun === undefined ? undefined : `There’s no run to show. ${noRun}`;
    if (trouble) return { mood: 'open', title: 'This code doesn’t run.', why: trouble };
    const ofRun = shown && caseOfRun(shown, tests, theirs !== undefined);
    return ofRun ?? (isSolved && tried ? caseOfProof(tried) : undefined);
  }, [noRun, shown, tests, theirs, isSolved, tried]);
  useEffect(() => onTold(told), [onTold, told]);
  useEffect(() => () => onTold(undefined), [onTold]);

  const should = shown?.run.judgement.kind === 'broken' ? shown.run.should : undefined;
  return (
    <>
      {shown && (
        <Boundary of={shown} sentence="The timeline for this run can’t be displayed.">
          <Suspense fallback={null}>
            <Run
              // A crime stays as it is while its code is repaired, and then shows its new end.
              key={shown.is + shown.run.judgement.kind}
              isQuiet
              isLow
              trace={shown.run.trace}
              title={system?.about ?? exercise.title}
              at={shown.run.trace.events.at(-1)?.at}
              behind={should && { name: 'expected', trace: should }}
            />
          </Suspense>
        </Boundary>
      )}
      {act?.answers && (
        <CopyRun
          run={{
            answers: act.answers,
            ...(act.scenario === undefined ? { orders: true } : { scenario: act.scenario }),
          }}
        />
      )}
      {place &&
        createPortal(
          <>
            {trouble !== undefined && <p role="alert">{trouble}</p>}
            {theirs && (
              <SharedCode
                {...{ exercise: id, stub }}
                code={theirs[id]!}
                onRepair={() => {
                  onAdopt(theirs[id]!);
                  leave();
                }}
                onLeave={leave}
              />
            )}
          </>,
          place,
        )}
    </>
  );
}
