import { useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { Demo, DemoResult, DemoInput } from '../../../figures/demos/demo.ts';
import { seedFailureFlagsAt } from '../../../figures/demos/failing-seeds.ts';
import { withFinalPeriod, describeRun } from '../../../figures/demos/describe-run.ts';
import { Announcer } from '../../figures/inspector/Announcer.tsx';
import { useElementWidth } from '../../ui/useElementWidth.ts';
import { Button } from '../../ui/Button.tsx';
import { PassFailGrid } from '../Puzzle/PassFailGrid.tsx';
import { preloadProgressStore, usePrediction } from '../usePrediction.tsx';
import { DemoCode, OptionButtons } from './Controls.tsx';
import { RunFigure } from './RunFigure.tsx';
import { useIsPrinting } from './useIsPrinting.ts';
import { usePlayback } from './usePlayback.ts';
import styles from './Demo.module.css';

interface DemoProps {
  readonly demo: Demo;
  /** The name of the lesson in the learner's progress. */
  readonly lesson: string;
  /** In pixels, until the page has measured it. */
  readonly width?: number;
}

/** The reader predicts the outcome, watches the failure, drags the fault, looks at other runs, and applies the fix. */
export function DemoView({ demo, lesson, width: assumedWidth = 758 }: DemoProps) {
  const { prediction, choice, fault, precomputed, time } = demo;
  const frame = useRef<HTMLDivElement>(null);
  const verdict = useRef<HTMLParagraphElement>(null);
  const otherRuns = useRef<HTMLDivElement>(null);
  const width = useElementWidth(frame) ?? assumedWidth;
  // The first chosen action is also stored, under the ID 'fork', because choosing it reveals the lesson's
  // <Answer> (src/plugins/markdown/remark-answers.ts).
  const { chosen, choose, storageWarning } = usePrediction(lesson, prediction?.id ?? (choice && 'fork'));
  const answer = prediction?.answers.find(({ id }) => id === chosen);
  const correct = prediction?.answers.find(({ isRight }) => isRight);
  const [input, setInput] = useState(() => initialInput(demo));
  const [hasChangedInput, setMoved] = useState(false);
  const [isReplay, setReplay] = useState(false);
  const [highlight, setHighlight] = useState<string>();
  /** The open question. The run is paused at its time. */
  const openQuestion = prediction
    ? chosen === undefined
      ? prediction
      : undefined
    : hasChangedInput
      ? undefined
      : choice;
  const { now, isPlaying, play, stop } = usePlayback(time);
  const isOver = !openQuestion && !isPlaying;
  const isPrinting = useIsPrinting();
  const { at, isFixed, seed } = input;
  const run = useMemo(() => demo.play(input), [demo, input]);
  const picture = useMemo(() => run.draw(), [run]);
  const failingSeeds = useMemo(() => seedFailureFlagsAt(demo, at, isFixed), [demo, at, isFixed]);
  const failureCount = failingSeeds.reduce((sum, each) => sum + each, 0);
  const outcome = describeRun(demo, run, isFixed, failureCount);
  const sentence = `${isReplay ? 'This is the first run again, with the fix. ' : ''}${outcome.description}`;

  const change = (to: Partial<DemoInput>) => {
    stop();
    setMoved(true);
    setReplay(false);
    setInput({ ...input, ...to });
  };
  const toggleFix = () => {
    if (isFixed) return change({ isFixed: false });
    // A run that already passes can't show what the fix does. The first run always fails.
    change({ ...(run.isBroken ? input : initialInput(demo)), isFixed: true });
    setReplay(!run.isBroken);
  };
  return (
    <section className={styles.demo} aria-label={demo.title}>
      <header>
        <p className="ls-figure-title">{demo.title}</p>
        <p>{demo.description}</p>
        {demo.simplification && (
          <p>
            <b>Changed for this demo:</b> {demo.simplification}
          </p>
        )}
      </header>
      <div className={styles.live} onPointerEnter={preloadProgressStore}>
        <div ref={frame} className={`ls-figure-frame ${styles.frame}`} data-over={isOver || undefined}>
          <RunFigure
            heading={
              isOver ? (
                <Outcome {...run} />
              ) : (
                <p className={styles.outcome}>
                  {openQuestion ? 'The run so far. What happens next?' : 'Running…'}
                </p>
              )
            }
            {...{ demo, picture, width }}
            now={openQuestion?.at ?? now}
            highlight={openQuestion && highlight}
            hidesAnswer={prediction !== undefined && !isOver}
            handle={{ at, isPulsing: !hasChangedInput, onMove: isOver ? (at) => change({ at }) : undefined }}
          />
          {!openQuestion && (
            <p className={styles.why} data-unrevealed={isPlaying || undefined}>
              {sentence} <b>{outcome.next}</b>
            </p>
          )}
        </div>
        {prediction && openQuestion && (
          <OptionButtons
            label="Make a prediction"
            question={prediction.question}
            options={prediction.answers}
            onPoint={setHighlight}
            onChoose={(index) => {
              flushSync(() => {
                choose(prediction.answers[index]!.id);
                play(prediction.at);
              });
              // The button that had the focus is gone.
              verdict.current?.focus({ preventScroll: true });
            }}
          />
        )}
        {prediction && correct && !openQuestion && (
          <p ref={verdict} tabIndex={-1} className={styles.verdict} data-right={answer && answer === correct}>
            <small>
              {prediction.question} {hasChangedInput && fault && '(This was about the first run.)'}
            </small>{' '}
            {answer && <b>{answer === correct ? '✓ Correct.' : '✗ Not quite.'}</b>} The answer is:{' '}
            <em>{withFinalPeriod(correct.answer)}</em>{' '}
            {answer && answer !== correct && (
              <>
                <br />
                You chose: <em>{withFinalPeriod(answer.answer)}</em>{' '}
              </>
            )}
            {(answer ?? correct).reason}
          </p>
        )}
        {choice && !(prediction && openQuestion) && (
          <OptionButtons
            label="Choose one action for both scenarios"
            question={choice.question ?? ''}
            options={choice.actions.map((answer) => ({ answer }))}
            chosen={openQuestion || isFixed ? undefined : at}
            onChoose={(index) => {
              change({ at: index, isFixed: false });
              if (!openQuestion) return;
              choose(String(index));
              play(choice.at);
            }}
          />
        )}
        {/* First the reader tries to avoid the failure by hand. */}
        {isOver && (hasChangedInput || !fault) && (
          <div className={styles.below}>
            {precomputed.code !== '' && <DemoCode {...{ precomputed, isFixed }} onToggleFix={toggleFix} />}
            {demo.seedVariation !== undefined && (
              <div ref={otherRuns} className={styles.otherRuns}>
                <p className={styles.count} data-fails={failureCount > 0}>
                  {failureCount === 0
                    ? 'All 100 other runs pass'
                    : `${failureCount} of 100 other runs ${failureCount === 1 ? 'fails' : 'fail'}`}
                </p>
                <PassFailGrid
                  failures={failingSeeds}
                  label={`${failureCount} of 100 other runs fail`}
                  maxHeight={96}
                  transitionMs={0}
                  picked={seed === 0 ? undefined : seed - 1}
                  onPick={(index) => change({ seed: index + 1 })}
                />
                <p>
                  {demo.seedVariation}{' '}
                  {seed === 0 ? (
                    'Select a square to see that run.'
                  ) : (
                    <>
                      This is run {seed}.{' '}
                      <Button
                        variant="link"
                        onClick={() => {
                          change({ seed: 0 });
                          // This button is about to disappear.
                          otherRuns.current?.querySelector('canvas')?.focus({ preventScroll: true });
                        }}
                      >
                        Back to the first run
                      </Button>
                    </>
                  )}
                </p>
              </div>
            )}
          </div>
        )}
        <Announcer message={isOver ? `${outcome.headline} ${sentence}` : ''} />
        {storageWarning}
      </div>
      {isPrinting && <PrintedDemo demo={demo} width={assumedWidth} />}
    </section>
  );
}

const Outcome = ({ headline, isBroken }: DemoResult) => (
  <p className={styles.outcome} data-fails={isBroken}>
    <span>{headline}</span>
  </p>
);

/** For print and for readers without JavaScript: the answer, the failure, the fix, and the run with the fix. */
function PrintedDemo({ demo, width }: Required<Pick<DemoProps, 'demo' | 'width'>>) {
  const { prediction, precomputed } = demo;
  const correct = prediction?.answers.find(({ isRight }) => isRight);
  const run = demo.play(initialInput(demo));
  const fixed = precomputed.code === '' ? undefined : demo.play({ ...initialInput(demo), isFixed: true });
  const frameWidth = Math.min(width, printWidth);
  return (
    <div className={styles.paper} data-answer={prediction && `#${prediction.id}`}>
      {correct && (
        <p>
          <b>{prediction!.question}</b> {withFinalPeriod(correct.answer)} {correct.reason}
        </p>
      )}
      <div className={`ls-figure-frame ${styles.frame}`} style={{ width: frameWidth }}>
        <RunFigure
          heading={<Outcome {...run} />}
          demo={demo}
          picture={run.draw()}
          width={frameWidth - 2}
          now={demo.time[1]}
          handle={{ at: initialInput(demo).at, isPulsing: false, onMove: undefined }}
        />
      </div>
      <p>{run.why}</p>
      {fixed && (
        <>
          <DemoCode precomputed={precomputed} isFixed />
          <p>
            With this fix: <b>{fixed.headline}</b> {fixed.why}
          </p>
        </>
      )}
    </div>
  );
}

/** The width of an A4 page between its margins (src/css/print.css), in pixels. */
const printWidth = 670;

const initialInput = ({ fault }: Demo): DemoInput => ({ at: fault?.start ?? 0, isFixed: false, seed: 0 });
