import { Fragment, useMemo, useRef, useState, type ComponentProps } from 'react';
import { flushSync } from 'react-dom';
import type { Demo, DemoResult, DemoInput } from '../../../demos/demo.ts';
import { nightsAt } from '../../../demos/seeds.ts';
import { sentence, tell } from '../../../demos/describe.ts';
import { logsAt, partsOf, tellLane, timeIn, until, type Lanes } from '../../../figures/lanes/lanes.ts';
import { placesOf, zoomedTo } from '../../../figures/lanes/layout.ts';
import type { Time } from '../../../sim/index.ts';
import { Announcer } from '../../figures/inspector/Announcer.tsx';
import { useSize } from '../../figures/inspector/useSize.ts';
import { Button } from '../../ui/Button.tsx';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { LogGrid } from '../LogGrid/LogGrid.tsx';
import { Squares } from '../Puzzle/Squares.tsx';
import { TeamVote } from '../Vote/TeamVote.tsx';
import { preloadProgress, usePrediction } from '../usePrediction.tsx';
import { Code, Handle, Options } from './Controls.tsx';
import { LanesKey, LanesPicture } from './Lanes.tsx';
import { usePaper } from './useIsPrinting.ts';
import { usePlay } from './usePlay.ts';
import styles from './Demo.module.css';

interface DemoProps {
  readonly demo: Demo;
  /** The name of the lesson in the learner's progress. */
  readonly lesson: string;
  /** The hash of the page's URL, which can start a team vote. */
  readonly hash?: string;
  /** In pixels, until the page has measured it. */
  readonly width?: number;
}

/** The reader predicts the outcome, watches the failure, drags the fault, looks at other runs, and applies the fix. */
export function DemoView({ demo, lesson, hash, width: assumed = 758 }: DemoProps) {
  const { bet, fork, move, made, time } = demo;
  const frame = useRef<HTMLDivElement>(null);
  const verdict = useRef<HTMLParagraphElement>(null);
  const width = useSize(frame)?.width ?? assumed;
  // A fork's first choice is stored too, because it uncovers the lesson's <Answer> (src/plugins/remark-answers.ts).
  const { chosen, choose, trouble, isTeam } = usePrediction(lesson, bet?.id ?? (fork && 'fork'), hash);
  const answer = bet?.answers.find(({ id }) => id === chosen);
  const right = bet?.answers.find(({ isRight }) => isRight);
  const [setting, setSetting] = useState(() => startOf(demo));
  const [isMoved, setMoved] = useState(false);
  const [highlight, setHighlight] = useState<string>();
  /** The open question. The run is paused at its time. */
  const asked = bet ? (chosen === undefined ? bet : undefined) : isMoved ? undefined : fork;
  /** Once the reader has tried the fix, the lanes also show the run with the opposite choice. */
  const [isCompared, setCompared] = useState(false);
  const { now, isPlaying, play, stop } = usePlay(time);
  const isOver = !asked && !isPlaying;
  const isOnPaper = usePaper();
  const { at, hasLine, night } = setting;
  const run = useMemo(() => demo.play(setting), [demo, setting]);
  const picture = useMemo(() => run.draw(), [run]);
  const other = useMemo(
    () => (isCompared ? demo.play({ ...setting, hasLine: !hasLine }).draw() : undefined),
    [demo, setting, isCompared, hasLine],
  );
  const nights = useMemo(() => nightsAt(demo, at, hasLine), [demo, at, hasLine]);
  const fails = nights.reduce((sum, each) => sum + each, 0);
  const told = tell(demo, run, hasLine, fails);

  const change = (to: Partial<DemoInput>) => {
    stop();
    setMoved(true);
    setSetting({ ...setting, ...to });
  };
  return (
    <section className={styles.demo} aria-label={demo.title ?? demo.story}>
      <header>
        {demo.title && <p className={styles.title}>{demo.title}</p>}
        <p>{demo.story}</p>
        {demo.removed && (
          <p>
            <b>Changed for this demo:</b> {demo.removed}
          </p>
        )}
      </header>
      <div className={styles.live} onPointerEnter={preloadProgress}>
        <div ref={frame} className={styles.frame}>
          {isOver ? (
            <Outcome {...run} />
          ) : (
            <p className={styles.outcome}>
              {asked ? 'Paused until you answer the question below' : 'Running…'}
            </p>
          )}
          <Timeline
            {...{ demo, picture, other, width, hasLine }}
            now={asked?.at ?? now}
            highlight={asked && highlight}
            hidesTruth={bet !== undefined && !isOver}
            handle={isOver ? { at, calls: !isMoved, onMove: (at) => change({ at }) } : undefined}
            hasTrack={move !== undefined && !asked}
          />
        </div>
        {bet && isTeam && (
          <>
            <p className={styles.question}>{bet.question}</p>
            <TeamVote
              question={bet.question}
              answers={bet.answers}
              onEnd={() => {
                choose(right!.id);
                play(bet.at);
              }}
            />
          </>
        )}
        {bet && asked && !isTeam && (
          <Options
            label="Make a prediction"
            question={bet.question}
            options={bet.answers}
            onPoint={setHighlight}
            onChoose={(nth) => {
              flushSync(() => {
                choose(bet.answers[nth]!.id);
                play(bet.at);
              });
              // The button that had the focus is gone.
              verdict.current?.focus({ preventScroll: true });
            }}
          />
        )}
        {bet && right && !asked && (
          <p ref={verdict} tabIndex={-1} className={styles.verdict} data-right={answer && answer === right}>
            <small>
              {bet.question} {isMoved && '(This was about the first run.)'}
            </small>{' '}
            {answer && !isTeam && <b>{answer === right ? '✓ Correct.' : '✗ Not quite.'}</b>} The answer is:{' '}
            <em>{sentence(right.answer)}</em>{' '}
            {answer && answer !== right && (
              <>
                <br />
                You chose: <em>{sentence(answer.answer)}</em>{' '}
              </>
            )}
            {(answer ?? right).reason}
          </p>
        )}
        {fork && !(bet && asked) && (
          <Options
            label="Choose one action for both scenarios"
            question={fork.question ?? ''}
            options={fork.deeds.map((answer) => ({ answer }))}
            chosen={asked || hasLine ? undefined : at}
            onChoose={(nth) => {
              change({ at: nth, hasLine: false });
              if (!asked) return;
              choose(String(nth));
              play(fork.at);
            }}
          />
        )}
        {!asked && (
          <div data-waits={isPlaying || undefined}>
            <p className={styles.why}>
              {told.sentence} <b>{told.next}</b>
            </p>
            <div className={styles.below}>
              {made.code !== '' && (
                <Code
                  {...{ made, hasLine }}
                  onLine={() => {
                    setCompared(true);
                    change({ hasLine: !hasLine });
                  }}
                />
              )}
              {demo.nights !== undefined && (
                // The server can't draw the squares. Without a prediction, they appear with the first change.
                <div className={styles.nights} data-waits={bet || isMoved ? undefined : true}>
                  <p className={styles.count} data-fails={fails > 0}>
                    {fails === 0
                      ? 'All 100 other runs pass'
                      : `${fails} of 100 other runs ${fails === 1 ? 'fails' : 'fail'}`}
                  </p>
                  <Squares
                    field={nights}
                    label={`${fails} of 100 other runs fail`}
                    most={96}
                    wave={0}
                    picked={night === 0 ? undefined : night - 1}
                    onPick={(nth) => change({ night: nth + 1 })}
                  />
                  <p>
                    {demo.nights}{' '}
                    {night === 0 ? (
                      'Select a square to see that run.'
                    ) : (
                      <>
                        This is run {night}.{' '}
                        <Button look="link" onClick={() => change({ night: 0 })}>
                          Back to the first run
                        </Button>
                      </>
                    )}
                  </p>
                </div>
              )}
            </div>
          </div>
        )}
        <Announcer sentence={isOver ? `${told.headline} ${told.sentence}` : ''} />
        {trouble}
      </div>
      {isOnPaper && <Paper demo={demo} width={assumed} />}
    </section>
  );
}

const Outcome = ({ headline, isBroken }: DemoResult) => (
  <p className={styles.outcome} data-fails={isBroken}>
    <span>{headline}</span>
  </p>
);

interface TimelineProps {
  readonly demo: Demo;
  readonly picture: Lanes;
  /** The same run with the opposite of `hasLine`. */
  readonly other?: Lanes | undefined;
  readonly hasLine?: boolean;
  readonly width: number;
  readonly now: Time;
  readonly highlight?: string | undefined;
  /** Whether to hide what really happens in each scenario of a fork, because it would answer the prediction. */
  readonly hidesTruth?: boolean;
  /** Whether to keep room for the handle. */
  readonly hasTrack?: boolean;
  readonly handle?: Pick<ComponentProps<typeof Handle>, 'at' | 'calls' | 'onMove'> | undefined;
}

/** A run up to `now`: its lanes (of both scenarios, in a fork), their legend, and the logs. */
function Timeline(props: TimelineProps) {
  const { demo, picture, other, hasLine, width, now, highlight, hidesTruth, hasTrack, handle } = props;
  const { move, time, timeOf = timeIn(time), legend } = demo;
  const { evenings } = picture;
  const logs = logsAt(picture, now);
  return (
    <>
      {partsOf(picture).map((part, nth) => {
        const places = placesOf(part, zoomedTo(time, now), width);
        const scenario = evenings?.both[nth];
        return (
          <Fragment key={nth}>
            {scenario && (
              <p className={styles.scenario}>
                <span>
                  <b>{scenario.name}</b> {!hidesTruth && scenario.truth}
                </span>{' '}
                {now >= time[1] && <b data-fails={scenario.isBroken}>{scenario.outcome}</b>}
              </p>
            )}
            {hasTrack && (
              <div className={styles.track}>
                {move && handle && (
                  <Handle
                    {...{ move, places, timeOf, ...handle }}
                    lane={part.lanes.findIndex(({ name }) => name === move.on)}
                  />
                )}
              </div>
            )}
            <LanesPicture
              {...{ places, now, timeOf, highlight }}
              picture={part}
              other={other && partsOf(other)[nth]}
              held={move && handle && { ...move, at: handle.at }}
              alikeUntil={evenings?.alikeUntil}
            />
            <VisuallyHidden>
              {until(part, now)
                .lanes.map((lane) => tellLane(lane, timeOf, now))
                .join(' ')}
            </VisuallyHidden>
          </Fragment>
        );
      })}
      <LanesKey
        {...{ picture, now, legend }}
        otherName={other && `what differs ${hasLine ? 'without' : 'with'} the fix`}
      />
      {logs.length > 0 && (
        <div className={styles.logs}>
          <LogGrid
            title={now < time[1] ? 'The logs at this point' : 'The logs at the end of the run'}
            rows={logs}
          />
        </div>
      )}
    </>
  );
}

/** For print and for readers without JavaScript: the answer, the failure, the fix, and the run with the fix. */
function Paper({ demo, width }: Required<Pick<DemoProps, 'demo' | 'width'>>) {
  const { bet, made } = demo;
  const right = bet?.answers.find(({ isRight }) => isRight);
  const run = demo.play(startOf(demo));
  const fixed = made.code === '' ? undefined : demo.play({ ...startOf(demo), hasLine: true });
  return (
    <div className={styles.paper}>
      {right && (
        <p>
          <b>{bet!.question}</b> {sentence(right.answer)} {right.reason}
        </p>
      )}
      <StillDemo {...{ demo }} width={Math.min(width, paper)} other={fixed?.draw()} />
      <p>
        <b>{run.headline}</b> {run.why}
      </p>
      {fixed && (
        <>
          <Code made={made} hasLine />
          <p>
            With this fix: <b>{fixed.headline}</b> {fixed.why}
          </p>
        </>
      )}
    </div>
  );
}

/** The width of an A4 page between its margins (src/css/print.css), in pixels. */
const paper = 670;

const startOf = ({ move }: Demo): DemoInput => ({ at: move?.start ?? 0, hasLine: false, night: 0 });

/** The failing run that a demo starts with, without controls. */
const StillDemo = ({ demo, width, other }: Pick<TimelineProps, 'demo' | 'width' | 'other'>) => (
  <div className={styles.frame} style={{ width }}>
    <Timeline
      {...{ demo, other }}
      picture={demo.play(startOf(demo)).draw()}
      width={width - 2}
      now={demo.time[1]}
    />
  </div>
);
