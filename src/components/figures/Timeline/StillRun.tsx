import type { Moment } from '../../../figures/playhead.ts';
import { drawingOf } from '../../../figures/timeline/drawing.ts';
import { firstScene, computeLayout } from '../../../figures/timeline/layout.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { tellStep } from '../../../figures/timeline/describe-step.ts';
import { Heads } from './RowHeaders.tsx';
import { Line, Now } from './Playhead.tsx';
import { headsWidth, lastTold } from './Picture.tsx';
import { Rows, Words } from './Rows.tsx';
import styles from './Timeline.module.css';

interface StillRunProps {
  readonly story: TimelineModel;
  readonly now: Moment;
  readonly width: number;
  readonly isDown: boolean;
  readonly isPaused: boolean;
  /** Why a promise is broken, if one is. */
  readonly broken: string | undefined;
}

/** The picture of a run at one moment, for readers without JavaScript and until the live one has loaded. */
export function StillRun({ story, now, width, isDown, isPaused, broken }: StillRunProps) {
  const heads = isDown ? 0 : headsWidth(width);
  const plan = computeLayout(story, { width: width - heads, isDown, open: firstScene(story, now) });
  const [across, down] = isDown ? [plan.breadth, plan.length] : [plan.length, plan.breadth];
  const drawing = drawingOf(story, plan);
  const clock = { now: () => now, subscribe: () => () => {} };
  return (
    <div className={`${styles.run} ${styles.whole}`} data-down={isDown || undefined}>
      <div className={styles.picture}>
        <Heads {...{ story, plan }} width={heads} event={now.event} />
        <svg width={across} height={down} viewBox={`0 0 ${across} ${down}`}>
          <Rows {...{ story, plan, drawing, behind: undefined }} />
          <Line {...{ story, plan, clock }} isMoved={isPaused} />
          <Words {...{ story, drawing }} />
          <Now {...{ story, plan, clock }} isMoved={isPaused} isHidden={isPaused} />
        </svg>
      </div>
      <div className={styles.foot}>
        <p>{tellStep(story, lastTold(story, now))}</p>
      </div>
      {/* The room that the buttons will take. */}
      <div className={styles.panels}>&nbsp;</div>
      {broken !== undefined && <p className={styles.broken}>{broken}</p>}
    </div>
  );
}
