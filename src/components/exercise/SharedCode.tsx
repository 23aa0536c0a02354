import { useId, useLayoutEffect, useMemo, useRef } from 'react';
import { answerFile } from '../../grading/verdict/answer-file.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { StaticCode } from '../editor/code/StaticCode.tsx';
import { Button, ButtonRow } from '../ui/Button.tsx';
import styles from './AnswerRun.module.css';

interface SharedCodeProps {
  readonly exercise: ExerciseId;
  readonly code: string;
  readonly stub: string;
  readonly onRepair: () => void;
  readonly onLeave: () => void;
}

/** Under `npm start`, the text in the editor is a file, and the terminal runs it. */
const placeOf = (exercise: ExerciseId) =>
  process.env.NODE_ENV === 'production' ? 'in the editor' : `in exercises/${answerFile(exercise)}`;

/**
 * Somebody else's code, which a link has brought. It runs where it can reach neither the reader's data nor the network. Readers see it before they
 * can make it their own: from then on, it also runs in their terminal.
 */
export function SharedCode({ exercise, code, stub, onRepair, onLeave }: SharedCodeProps) {
  const place = useRef<HTMLDivElement>(null);
  const consequence = useId();
  const written = useMemo(() => linesWritten(code, stub), [code, stub]);
  useLayoutEffect(() => {
    const [all, line] = ['pre', '[data-marked]'].map((part) =>
      place.current!.querySelector<HTMLElement>(part),
    );
    if (all && line) all.scrollTop = line.offsetTop - all.offsetTop - 32;
  }, [code]);
  return (
    <section className={styles.theirs} aria-label="The code in this link">
      <p>This link contains someone else’s code. The lines they wrote are highlighted.</p>
      <div ref={place} className={styles.code}>
        <StaticCode key={code} code={code} label="Shared code" marked={written} wraps />
      </div>
      <ButtonRow>
        <Button look="primary" aria-describedby={consequence} onClick={onRepair}>
          Replace my code and fix this
        </Button>
        <Button onClick={onLeave}>Back to my code</Button>
      </ButtonRow>
      <p id={consequence}>
        This replaces your code {placeOf(exercise)}. You can restore your version from History.
      </p>
    </section>
  );
}

/** The numbers of the lines that the stub does not have. */
function linesWritten(code: string, stub: string): readonly number[] {
  const given = new Set(['', ...stub.split('\n').map((line) => line.trim())]);
  return code.split('\n').flatMap((line, at) => (given.has(line.trim()) ? [] : [at + 1]));
}
