import { useEffect, useMemo, useRef, useState, type ReactNode } from 'react';
import { playheadAfterEvents, type Playhead } from '../../../figures/playhead.ts';
import { drawWithOverlay, type OverlaidRun } from '../../../figures/timeline/overlay.ts';
import { clipDrawing } from '../../../figures/timeline/drawing.ts';
import { faultPlayheads, nextFaultPlayhead } from '../../../figures/timeline/keyboard-navigation.ts';
import {
  axisPosition,
  initialSegmentIndex,
  layOutTimeline,
  segmentIndexAt,
} from '../../../figures/timeline/layout.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { describeStep } from '../../../figures/timeline/describe-step.ts';
import type { Intervention, NodeId, Time } from '../../../sim/index.ts';
import { partitionPoint } from '../../../lib/data/partition-point.ts';
import { Announcer } from '../inspector/Announcer.tsx';
import { useSettledState, type PlayheadStore } from '../inspector/animated-store.ts';
import { useElementSize } from '../inspector/useElementSize.ts';
import { Button } from '../../ui/Button.tsx';
import type { FaultTarget } from './FaultMenu.tsx';
import { RowHeaders } from './RowHeaders.tsx';
import { PlayheadLine, PlayheadOverlay } from './Playhead.tsx';
import { TimelineShapes, TimelineLabels } from './TimelineShapes.tsx';
import { TimelineSlider } from './TimelineSlider.tsx';
import { useTimelinePlayback } from './useTimelinePlayback.ts';
import styles from './Timeline.module.css';

export interface TimelineViewProps {
  readonly model: TimelineModel;
  readonly clock: PlayheadStore;
  /** The text alternative. */
  readonly alt?: string | undefined;
  /** A run to compare with. What differs in it is drawn faintly behind this one. */
  readonly behind?: OverlaidRun | undefined;
  /** Whether the run is extended as it plays, so that playback doesn't stop at its current end. */
  readonly isEndless?: boolean;
  /** Whether everything after the playhead is hidden. */
  readonly isPaused?: boolean;
  /** Whether a vertical timeline scrolls in its own container, so that the content below it stays in view. */
  readonly hasWindow?: boolean;
  /** The selected node or message. */
  readonly target?: FaultTarget | null;
  readonly onSelect?: ((target: FaultTarget) => void) | undefined;
  /** Injects faults at a time. Without it, the timeline is read-only. */
  readonly onAct?: ((what: readonly Intervention[], at: Time) => void) | undefined;
  /** Turns off screen reader announcements, for a timeline that updates while the reader works elsewhere. */
  readonly isQuiet?: boolean;
  /** Whether to save height. Time then runs to the right even on a narrow page. */
  readonly isCompact?: boolean;
  /** Additional controls, shown beside the step's description. */
  readonly children?: ReactNode;
}

/** In pixels. Below this width, time runs down. */
const narrowWidth = 560;
/** The height of the scroll container when all messages are shown, in pixels (see Timeline.module.css). */
const scrollHeight = 560;

/**
 * The drawing of a timeline, with its row headers, its play button and the description of the latest step.
 */
export function TimelineView(props: TimelineViewProps) {
  const {
    model,
    clock,
    alt,
    behind,
    isEndless = false,
    isPaused = false,
    isQuiet = false,
    isCompact = false,
    hasWindow = false,
    target,
    onSelect,
    onAct,
    children,
  } = props;
  const { indexedTrace } = model;
  const now = useSettledState(clock);
  const [opening, setOpening] = useState(now);
  // The lab only moves to its initial position once the run has been simulated that far.
  if (isEndless && opening.event === 0 && now.event > 0) setOpening(now);
  const isMoved = now.time !== opening.time;
  // The focused segment is fixed during a drag, so that the layout doesn't shift under the pointer.
  const [held, setHeld] = useState<{ readonly moment: Playhead; readonly segment: number }>();
  const container = useRef<HTMLDivElement>(null);
  const width = useElementSize(container)?.width ?? 758;
  const isVertical = model.showsAll || (width < narrowWidth && !isCompact);
  const headerSize = isVertical ? 0 : isCompact ? Math.min(190, width * 0.36) : rowHeaderWidthPx(width);
  // A vertical timeline expands all segments.
  const open = isVertical
    ? 0
    : held?.moment === now
      ? held.segment
      : (isMoved ? segmentIndexAt : initialSegmentIndex)(model, now);
  const layout = useMemo(
    () => layOutTimeline(model, { width: width - headerSize, isVertical, isCompact, open }),
    [model, width, headerSize, isVertical, isCompact, open],
  );
  const { name, model: other } = behind ?? {};
  const pair = useMemo(
    () => drawWithOverlay(model, layout, other && { name: name!, model: other }),
    [model, layout, name, other],
  );
  const page = model.showsAll ? Math.floor(axisPosition(layout, model, now) / scrollHeight) : undefined;
  const drawing = useMemo(
    () =>
      page === undefined
        ? pair.drawing
        : clipDrawing(pair.drawing, (page - 1) * scrollHeight, (page + 2) * scrollHeight),
    [pair, page],
  );
  const seek = (to: Playhead) => clock.settle(to);
  const faults = useMemo(() => (model.showsAll ? faultPlayheads(model) : []), [model]);
  const wasPaused = useRef(isPaused);
  useEffect(() => {
    // Once the reader has made a prediction, reveal the next step. On a narrow page, scrolling reveals it.
    if (wasPaused.current && !isPaused && !isVertical) {
      const next = indexedTrace.steps.find(({ end }) => end > clock.now().event);
      clock.settle(playheadAfterEvents(indexedTrace, next?.end ?? Infinity));
      setOpening(clock.now());
    }
    wasPaused.current = isPaused;
  }, [isPaused]); // oxlint-disable-line react-hooks/exhaustive-deps
  const { isPlaying, toggle } = useTimelinePlayback({ model, layout, clock, element: container, isEndless });
  // On a narrow page the reader scrolls in order to read, so don't dim what comes after the playhead.
  const showsPlayhead = isPaused || isPlaying || (isMoved && !isVertical);
  const stepDescription = useMemo(
    () => describeStep(model, latestNonHeartbeatStep(model, now)),
    [model, now],
  );

  return (
    <div data-down={isVertical || undefined} data-low={isCompact || undefined} className={styles.whole}>
      <div
        ref={container}
        className={styles.picture}
        data-scrolls={(isVertical && (hasWindow || model.showsAll)) || undefined}
      >
        <RowHeaders
          {...{ model, layout }}
          width={headerSize}
          event={now.event}
          chosen={target && 'node' in target ? target.node : undefined}
          onChoose={onSelect && ((node: NodeId) => onSelect({ node }))}
        />
        <TimelineSlider
          // The view with all messages has its own scroll container. Remounting scrolls it to the playhead.
          key={String(model.showsAll)}
          {...{ model, layout, clock, words: stepDescription, alt, go: seek, onAct, onSelect }}
          arrows={pair.drawing.arrows}
          isScrolled={isVertical && !isPaused}
          onDrag={(to) => {
            setHeld({ moment: to, segment: open });
            seek(to);
          }}
          onOpen={() => setHeld(undefined)}
          onSpace={toggle}
        >
          <TimelineShapes {...{ model, layout, drawing }} behind={pair.behind} />
          <PlayheadLine {...{ model, layout, clock }} isMoved={showsPlayhead} />
          <TimelineLabels {...{ model, drawing }} />
          <PlayheadOverlay {...{ model, layout, clock }} isMoved={showsPlayhead} isHidden={isPaused} />
        </TimelineSlider>
      </div>
      <div className={styles.foot}>
        <Button data-play onClick={toggle}>
          {isPlaying ? 'Pause' : 'Play'}
        </Button>
        {faults.length > 0 && (
          <Button aria-keyshortcuts="PageDown" onClick={() => seek(nextFaultPlayhead(faults, now)!)}>
            Next fault
          </Button>
        )}
        <p key={stepDescription}>{stepDescription}</p>
        {children}
      </div>
      {!isQuiet && <Announcer sentence={isPlaying ? '' : stepDescription} />}
    </div>
  );
}

/** The width of the row headers, in pixels, for a timeline's total width. */
export const rowHeaderWidthPx = (width: number): number => (width < 900 ? 218 : 262);

/** The index of the latest relevant step, which skips heartbeats, or -1 before the first. */
export const latestNonHeartbeatStep = ({ steps, indexedTrace }: TimelineModel, { event }: Playhead): number =>
  steps[partitionPoint(steps, (step) => indexedTrace.steps[step]!.start < event) - 1] ?? -1;
