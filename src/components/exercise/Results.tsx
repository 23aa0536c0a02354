import { Suspense, type ReactNode } from 'react';
import Link from '@docusaurus/Link';
import { lentInWords } from '../../grading/verdict/reference-fallback.ts';
import type { Lent, TestVerdict } from '../../grading/verdict/verdict.ts';
import { bankExercise } from '../../features/exercise/bank-run.ts';
import type { ExerciseFiles } from '../../features/exercise/load-exercise.ts';
import type { ExerciseSource } from '../../features/exercise/page-data.ts';
import { exercisePath } from '../../features/course/catalogue.ts';
import { ExportReminder } from '../progress/History/ExportReminder.tsx';
import { Button } from '../ui/Button.tsx';
import { late } from '../ui/lazy.ts';
import { OtherAnswers } from './OtherAnswers.tsx';
import { Task } from './Task.tsx';
import type { Answer } from './useAnswer.ts';
import type { Check } from './useCheck.ts';
import type { Help } from './useHelp.ts';
import { WrongDecision } from './WrongDecision.tsx';
import styles from './Results.module.css';

const Harder = late(() =>
  import(/* webpackChunkName: "lockstep-stage" */ './ExtraFaults.tsx').then(({ Harder }) => Harder),
);

const FewerMoves = late(() =>
  import(/* webpackChunkName: "lockstep-systems" */ './FewerMoves.tsx').then(({ FewerMoves }) => FewerMoves),
);

interface ResultsProps {
  readonly exercise: ExerciseSource;
  readonly answer: Answer;
  readonly work: Check;
  readonly help: Help;
  readonly files: ExerciseFiles | undefined;
  /** As they are now. */
  readonly tests: readonly TestVerdict[];
  /** The test that the stage tells. */
  readonly told: string | undefined;
  readonly isHunt: boolean;
  readonly onHarder: (scenario: string) => void;
  readonly onGoTo: (line: number) => void;
  /** What a link has brought. */
  readonly children: ReactNode;
}

/** The task, whose points are the results, and below it what there is to do with a solved one. */
export function Results(props: ResultsProps) {
  const { exercise, answer, work, help, files, tests, told, isHunt, onHarder, onGoTo, children } = props;
  const { verdict, isChecking, last } = work;
  const isSolved = verdict?.outcome === 'solved' && !isChecking;
  return (
    <>
      {help.asks && (
        <div
          ref={focus}
          className={styles.question}
          role="alertdialog"
          aria-label="Show the solution?"
          tabIndex={-1}
        >
          <p>You haven’t solved this exercise yet. Show the solution anyway?</p>
          <Button onClick={help.show}>Show the solution</Button>{' '}
          <Button onClick={help.keepGoing}>Keep trying</Button>
        </div>
      )}
      {children}
      <Task {...{ exercise, tests, told, isHunt }} names={files ? Object.keys(files.hints) : none} />
      {isSolved && (
        <Suspense fallback={null}>
          <p className={styles.goOn}>
            <Button look="link" onClick={help.show}>
              {isHunt ? 'See the bug' : 'Compare with the reference solution'}
            </Button>
            {exercise.id === bankExercise && <Link to="/your-run/">See your bank under fault injection</Link>}
          </p>
          {exercise.hasSystem && <Harder exercise={exercise.id} onChange={onHarder} />}
          {files && <OtherAnswers others={files.others} />}
          {files?.bug && (
            <>
              <FewerMoves exercise={exercise.id} text={last.checked ?? answer.text} />
              <WrongDecision solution={files.solution} bug={files.bug} code={answer.code} onGoTo={onGoTo} />
            </>
          )}
        </Suspense>
      )}
      {!isChecking && verdict?.lent && <LentParts lent={verdict.lent} />}
      {/* Under `npm start`, the answers are in files. */}
      {isSolved && process.env.NODE_ENV === 'production' && <ExportReminder />}
    </>
  );
}

const none: readonly never[] = [];

const focus = (element: HTMLElement | null) => element?.focus();

/** The parts that are not the learner's, each with the way to its exercise. */
const LentParts = ({ lent }: { readonly lent: readonly Lent[] }) => (
  <ul className={styles.lent}>
    {lent.map((each) => (
      <li key={each.part}>
        <Link to={exercisePath(each.part)}>{each.part}</Link>
        {lentInWords(each).slice(each.part.length)}
      </li>
    ))}
  </ul>
);
