import {
  useEffect,
  useEffectEvent,
  useId,
  useMemo,
  useRef,
  useState,
  type CSSProperties,
  type KeyboardEvent,
} from 'react';
import { layoutWidths, type Diagram } from '../../../figures/diagram/diagram.ts';
import type { DiagramFrame } from '../../../figures/diagram/frame.ts';
import {
  availableFaultActions,
  type DiagramAction,
  type InjectedFault,
} from '../../../figures/diagram/fault-injection.ts';
import { buildDiagramSteps, faultsAfterAction } from '../../../figures/diagram/steps.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import { useFocusRecovery } from '../../ui/useFocusRecovery.ts';
import { useInView } from '../../ui/useInView.ts';
import { Caption } from './Caption.tsx';
import { FrameView } from './FrameView.tsx';
import { PowerIcon } from './icons.tsx';
import { Legend, LegendEntry } from './Legend.tsx';
import { RunMySolutionToggle } from './RunMySolutionToggle.tsx';
import { useSolutionRun, type DiagramHostServices } from './useSolutionRun.ts';
import styles from './DiagramView.module.css';

/** One diagram, or two side by side. */
export const SideBySideDiagrams = ({
  diagrams,
  site,
}: {
  readonly diagrams: readonly Diagram[];
  readonly site?: DiagramHostServices;
}) => (
  <div className={styles.diagrams}>
    {diagrams.map((diagram) => (
      <DiagramView key={diagram.title} diagram={diagram} site={site} />
    ))}
  </div>
);

interface Position {
  readonly caseIndex: number;
  readonly faults: readonly InjectedFault[];
  readonly index: number;
  /** The frame that the reader has just moved forward from. */
  readonly previous?: DiagramFrame | undefined;
  /** The option that the reader chose in the step before. */
  readonly choice?: number | undefined;
  /** Whatever else the reader does replaces the position, and so pauses. */
  readonly isPlaying?: boolean;
}

const noFaults: readonly InjectedFault[] = [];
const startOf = (caseIndex: number): Position => ({ caseIndex, faults: noFaults, index: 0 });

/** How long Play shows a step: time for its animation, and to read its caption at about 250 words per minute. */
const readingTimeMs = (caption: string) => 1_000 + 40 * caption.length;

function DiagramView({
  diagram,
  site,
}: {
  readonly diagram: Diagram;
  readonly site: DiagramHostServices | undefined;
}) {
  const [position, setPosition] = useState(startOf(0));
  const { caseIndex, faults, previous, choice, isPlaying = false } = position;
  const current = diagram.cases[caseIndex]!;
  const restart = () => setPosition(startOf(caseIndex));
  const solution = useSolutionRun(diagram, current, faults, site, restart);
  const { isOn, run } = solution;
  const ready = useMemo(
    () => (isOn ? run?.steps : buildDiagramSteps(diagram, current, faults)),
    [isOn, run, diagram, current, faults],
  );
  // Keep showing the previous frame while the sandbox runs.
  const shown = useRef({ steps: ready!, index: 0 });
  if (ready) shown.current = { steps: ready, index: Math.min(position.index, ready.length - 1) };
  const { steps, index } = shown.current;
  const step = steps[index]!;
  const isLast = index === steps.length - 1;
  const figure = useRef<HTMLElement>(null);
  const questionId = useId();
  useFocusRecovery(figure);

  function move(by: 1 | -1, more?: Pick<Position, 'choice' | 'isPlaying'>) {
    if (ready && steps[index + by])
      setPosition({
        caseIndex,
        faults,
        index: index + by,
        previous: by > 0 ? step.frame : undefined,
        ...more,
      });
  }
  const playNext = () => move(1, { isPlaying: index + 2 < steps.length && !steps[index + 1]!.predict });
  const pause = () => setPosition({ ...position, isPlaying: false });
  function togglePlay() {
    if (isPlaying) pause();
    else if (isLast) setPosition({ caseIndex, faults, index: 0, isPlaying: !steps[0]!.predict });
    else playNext();
  }
  const isInView = useInView(figure);
  const onTimeUp = useEffectEvent(() => (isInView && !document.hidden ? playNext() : pause()));
  useEffect(() => {
    if (!isPlaying) return;
    const timer = setTimeout(() => onTimeUp(), readingTimeMs(step.caption));
    return () => clearTimeout(timer);
  }, [isPlaying, step]);

  function act(action: DiagramAction) {
    if (!ready) return;
    // The outcome isn't part of the run, so the new fault takes its place.
    const next = step.outcome ? index : index + 1;
    setPosition({ caseIndex, faults: faultsAfterAction(step, action), index: next, previous: step.frame });
  }
  function onKeyDown(event: KeyboardEvent) {
    const by = ({ ArrowRight: 1, ArrowLeft: -1 } as const)[event.key];
    if (!by || event.altKey || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    move(by);
    // The focused message or option may be gone in the next step.
    figure.current!.querySelector<HTMLElement>('[data-next]')!.focus({ preventScroll: true });
  }

  const aspect = (layoutWidths.narrow / step.frame.height.narrow).toFixed(3);
  const nextCase = isLast && faults.length === 0 && !current.goal && diagram.cases[caseIndex + 1];
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- shortcuts for the buttons inside
    <figure ref={figure} className={styles.diagram} aria-label={diagram.title} onKeyDown={onKeyDown}>
      <div className={styles.header}>
        <strong className="ls-figure-title">{diagram.title}</strong>
        <div className={styles.cases} role="group" aria-label="Scenario">
          {diagram.cases.map(({ name }, optionIndex) => (
            <button
              key={name}
              type="button"
              aria-pressed={optionIndex === caseIndex}
              onClick={() => setPosition(startOf(optionIndex))}
            >
              {name}
            </button>
          ))}
        </div>
      </div>
      <div className={`ls-figure-frame ${styles.body}`} style={{ '--aspect': aspect } as CSSProperties}>
        <div className={styles.drawing}>
          <FrameView
            frame={step.frame}
            previous={ready && previous}
            actions={step.actsAt > (run?.haltedAt ?? Infinity) ? [] : availableFaultActions(step.frame)}
            onAction={act}
          />
        </div>
        <div className={styles.legend}>
          <Legend meanings={diagram.legend} frame={steps[0]!.frame}>
            <LegendEntry text="Select to crash a node. Select a message to drop it.">
              <PowerIcon position={[10, 8]} />
            </LegendEntry>
          </Legend>
        </div>
        <div className={styles.panel}>
          {/* The buttons are above the caption, so that they stay in place when it grows. */}
          <ButtonRow className={styles.controls}>
            <Button aria-disabled={index === 0} onClick={() => move(-1)}>
              Back
            </Button>
            <Button variant="primary" data-next aria-disabled={isLast} onClick={() => move(1)}>
              Next
            </Button>
            <Button className={styles.play} onClick={togglePlay}>
              {isPlaying ? 'Pause' : isLast ? 'Replay' : 'Play'}
            </Button>
            <span className={styles.count}>
              Step {index + 1} of {steps.length}
            </span>
            <Button aria-disabled={index === 0 && faults.length === 0} onClick={restart}>
              Reset
            </Button>
          </ButtonRow>
          <div className={styles.text}>
            {/* While it plays, a screen reader announces only the step at which it stops. */}
            <div role="status" aria-live={isPlaying ? 'off' : 'polite'}>
              <Caption
                step={step}
                goal={current.goal}
                previousPrediction={steps[index - 1]?.predict}
                choice={choice}
              />
              {step.predict && (
                <p id={questionId} className={styles.question}>
                  {step.predict.question}
                </p>
              )}
            </div>
            {step.predict && (
              <div className={styles.options} role="group" aria-labelledby={questionId}>
                {step.predict.options.map((option, optionIndex) => (
                  <Button key={option} onClick={() => move(1, { choice: optionIndex })}>
                    {option}
                  </Button>
                ))}
              </div>
            )}
            {(faults.length > 0 || isOn) && ready && index < steps.length - 2 && (
              <Button
                variant="link"
                className={styles.shortcut}
                onClick={() => setPosition({ caseIndex, faults, index: steps.length - 1 })}
              >
                Skip to the outcome
              </Button>
            )}
            {nextCase && (
              <Button
                variant="link"
                className={styles.shortcut}
                onClick={() => setPosition(startOf(caseIndex + 1))}
              >
                Next scenario: {nextCase.name}
              </Button>
            )}
          </div>
        </div>
        {diagram.solution && (
          <RunMySolutionToggle slot={diagram.solution} solution={solution} Link={site?.Link} />
        )}
      </div>
    </figure>
  );
}
