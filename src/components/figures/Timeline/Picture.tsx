import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { momentAfter, type Moment } from '../../../figures/playhead.ts';
import { drawWithOverlay, type Other } from '../../../figures/timeline/overlay.ts';
import { partOf } from '../../../figures/timeline/drawing.ts';
import { faultsIn, nextFault } from '../../../figures/timeline/keyboard-navigation.ts';
import { along, firstScene, computeLayout, sceneAt } from '../../../figures/timeline/layout.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { tellStep } from '../../../figures/timeline/describe-step.ts';
import type { Intervention, NodeId, Time } from '../../../sim/index.ts';
import { partitionPoint } from '../../../lib/data/partition-point.ts';
import { Announcer } from '../inspector/Announcer.tsx';
import { useSettled, type Clock } from '../inspector/live.ts';
import { useSize } from '../inspector/useSize.ts';
import { Button } from '../../ui/Button.tsx';
import type { Touched } from './FaultMenu.tsx';
import { Heads } from './RowHeaders.tsx';
import { Line, Now } from './Playhead.tsx';
import { Rows, Words } from './Rows.tsx';
import { Slider } from './Slider.tsx';
import { usePlay } from './usePlay.ts';
import styles from './Timeline.module.css';

export interface PictureProps {
  readonly story: TimelineModel;
  readonly clock: Clock;
  /** Describes the picture for readers who cannot see it. */
  readonly alt?: string | undefined;
  /** Another run, which stands pale behind this one from where they differ, and its name in a word. */
  readonly behind?: Other | undefined;
  /** Whether more will happen at the end of the run, so that playing goes on. */
  readonly isEndless?: boolean;
  /** Whether the future is hidden. */
  readonly isPaused?: boolean;
  /** Whether the picture scrolls by itself on a narrow page, because the reader uses what is below it at the same time. */
  readonly hasWindow?: boolean;
  /** What the reader has touched. */
  readonly touched?: Touched | null;
  readonly onTouch?: ((touched: Touched) => void) | undefined;
  /** Changes the run from a time on. Without it, the reader can only look. */
  readonly onAct?: ((what: readonly Intervention[], at: Time) => void) | undefined;
  /** Whether it changes by itself while the reader does something else, so that nothing of it may be announced. */
  readonly isQuiet?: boolean;
  /** Whether there is little height for it. Then time runs to the right on a narrow page, too. */
  readonly isLow?: boolean;
  /** Further buttons beside the sentence. */
  readonly children?: ReactNode;
}

/** Below this width, time runs down. */
const narrow = 560;
/** The height of the window through which a reader sees all of a run, in pixels (Run.module.css). */
const screen = 560;

/** The rows of a run, with their heads, and the sentence about the latest step. */
export function Picture(props: PictureProps) {
  const {
    story,
    clock,
    alt,
    behind,
    isEndless = false,
    isPaused = false,
    isQuiet = false,
    isLow = false,
    hasWindow = false,
    touched,
    onTouch,
    onAct,
    children,
  } = props;
  const { frames } = story;
  const now = useSettled(clock);
  const [opening, setOpening] = useState(now);
  // The lab comes to its first moment when its run has got there.
  if (isEndless && opening.event === 0 && now.event > 0) setOpening(now);
  const isMoved = now.time !== opening.time;
  // While the reader drags, no other scene opens: nothing may jump away from the pointer.
  const [held, setHeld] = useState<{ readonly moment: Moment; readonly scene: number }>();
  const place = useRef<HTMLDivElement>(null);
  const width = useSize(place)?.width ?? 758;
  const isDown = story.isWhole || (width < narrow && !isLow);
  const heads = isDown ? 0 : isLow ? Math.min(190, width * 0.36) : headsWidth(width);
  // When time runs down, there is room for all scenes.
  const open = isDown ? 0 : held?.moment === now ? held.scene : (isMoved ? sceneAt : firstScene)(story, now);
  const plan = useMemo(
    () => computeLayout(story, { width: width - heads, isDown, isLow, open }),
    [story, width, heads, isDown, isLow, open],
  );
  const { name, story: other } = behind ?? {};
  const pair = useMemo(
    () => drawWithOverlay(story, plan, other && { name: name!, story: other }),
    [story, plan, name, other],
  );
  const here = story.isWhole ? Math.floor(along(plan, story, now) / screen) : undefined;
  const drawing = useMemo(
    () =>
      here === undefined ? pair.drawing : partOf(pair.drawing, (here - 1) * screen, (here + 2) * screen),
    [pair, here],
  );
  const go = (to: Moment) => clock.settle(to);
  const faults = useMemo(() => (story.isWhole ? faultsIn(story) : []), [story]);
  const wasPaused = useRef(isPaused);
  useEffect(() => {
    // What the reader was asked about happens. On a narrow page, it happens when they scroll there.
    if (wasPaused.current && !isPaused && !isDown) {
      const next = frames.steps.find(({ end }) => end > clock.now().event);
      clock.settle(momentAfter(frames, next?.end ?? Infinity));
      setOpening(clock.now());
    }
    wasPaused.current = isPaused;
  }, [isPaused]); // oxlint-disable-line react-hooks/exhaustive-deps
  const { isPlaying, toggle } = usePlay({ story, plan, clock, element: place, isEndless });
  // On a narrow page a reader scrolls in order to read, and not to see the run at one moment.
  const showsMoment = isPaused || isPlaying || (isMoved && !isDown);
  const words = useMemo(() => tellStep(story, lastTold(story, now)), [story, now]);

  return (
    <div data-down={isDown || undefined} data-low={isLow || undefined} className={styles.whole}>
      <div
        ref={place}
        className={styles.picture}
        data-scrolls={(isDown && (hasWindow || story.isWhole)) || undefined}
      >
        <Heads
          {...{ story, plan }}
          width={heads}
          event={now.event}
          chosen={touched && 'node' in touched ? touched.node : undefined}
          onChoose={onTouch && ((node: NodeId) => onTouch({ node }))}
        />
        <Slider
          // The picture with all messages scrolls by itself, and begins at the same moment.
          key={String(story.isWhole)}
          {...{ story, plan, clock, words, alt, go, onAct, onTouch }}
          arrows={pair.drawing.arrows}
          isScrolled={isDown && !isPaused}
          onDrag={(to) => {
            setHeld({ moment: to, scene: open });
            go(to);
          }}
          onOpen={() => setHeld(undefined)}
          onSpace={toggle}
        >
          <Rows {...{ story, plan, drawing }} behind={pair.behind} />
          <Line {...{ story, plan, clock }} isMoved={showsMoment} />
          <Words {...{ story, drawing }} />
          <Now {...{ story, plan, clock }} isMoved={showsMoment} isHidden={isPaused} />
        </Slider>
      </div>
      <div className={styles.foot}>
        <Button data-play onClick={toggle}>
          {isPlaying ? 'Pause' : 'Play'}
        </Button>
        {faults.length > 0 && (
          <Button aria-keyshortcuts="PageDown" onClick={() => go(nextFault(faults, now)!)}>
            Next fault
          </Button>
        )}
        <p key={words}>{words}</p>
        {children}
      </div>
      {!isQuiet && <Announcer sentence={isPlaying ? '' : words} />}
    </div>
  );
}

/** The room for the heads, beside the rows. */
export const headsWidth = (width: number): number => (width < 900 ? 218 : 262);

/** The latest step that matters, and not the latest heartbeat. */
export const lastTold = ({ steps, frames }: TimelineModel, { event }: Moment): number =>
  steps[partitionPoint(steps, (step) => frames.steps[step]!.start < event) - 1] ?? -1;
