import type { Playhead } from '../../../figures/playhead.ts';
import { drawTimeline } from '../../../figures/timeline/drawing.ts';
import { initialSegmentIndex, layOutTimeline } from '../../../figures/timeline/layout.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { describeStep } from '../../../figures/timeline/describe-step.ts';
import { RowHeaders } from './RowHeaders.tsx';
import { PlayheadLine, PlayheadOverlay } from './Playhead.tsx';
import { rowHeaderWidthPx, latestNonHeartbeatStep } from './TimelineView.tsx';
import { TimelineShapes, TimelineLabels } from './TimelineShapes.tsx';
import styles from './Timeline.module.css';

interface StaticTimelineProps {
  readonly model: TimelineModel;
  readonly now: Playhead;
  readonly width: number;
  readonly isVertical: boolean;
  readonly isPaused: boolean;
  /** The description of the invariant violation, if there is one. */
  readonly broken: string | undefined;
}

/** A server-rendered timeline, shown without JavaScript and until the interactive one has loaded. */
export function StaticTimeline({ model, now, width, isVertical, isPaused, broken }: StaticTimelineProps) {
  const headerWidth = isVertical ? 0 : rowHeaderWidthPx(width);
  const layout = layOutTimeline(model, {
    width: width - headerWidth,
    isVertical,
    open: initialSegmentIndex(model, now),
  });
  const [across, down] = isVertical ? [layout.breadth, layout.length] : [layout.length, layout.breadth];
  const drawing = drawTimeline(model, layout);
  const clock = { now: () => now, subscribe: () => () => {} };
  return (
    <div className={`${styles.run} ${styles.whole}`} data-down={isVertical || undefined}>
      <div className={styles.picture}>
        <RowHeaders {...{ model, layout }} width={headerWidth} event={now.event} />
        <svg width={across} height={down} viewBox={`0 0 ${across} ${down}`}>
          <TimelineShapes {...{ model, layout, drawing, behind: undefined }} />
          <PlayheadLine {...{ model, layout, clock }} isMoved={isPaused} />
          <TimelineLabels {...{ model, drawing }} />
          <PlayheadOverlay {...{ model, layout, clock }} isMoved={isPaused} isHidden={isPaused} />
        </svg>
      </div>
      <div className={styles.foot}>
        <p>{describeStep(model, latestNonHeartbeatStep(model, now))}</p>
      </div>
      {/* Reserves the space of the buttons. */}
      <div className={styles.panels}>&nbsp;</div>
      {broken !== undefined && <p className={styles.broken}>{broken}</p>}
    </div>
  );
}
