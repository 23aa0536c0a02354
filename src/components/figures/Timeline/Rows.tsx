import { memo } from 'react';
import type { Overlay } from '../../../figures/timeline/overlay.ts';
import type { Drawing } from '../../../figures/timeline/drawing.ts';
import { hueOf } from '../../../figures/timeline/colors.ts';
import type { Layout } from '../../../figures/timeline/layout.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { strokesOf } from '../../../figures/timeline/shapes.ts';
import styles from './rows.module.css';

interface RowsProps {
  readonly story: TimelineModel;
  readonly plan: Layout;
  readonly drawing: Drawing;
  readonly behind: Overlay | undefined;
}

/** Everything in the picture that stays the same while time moves, without its words. */
export const Rows = memo(function Rows({ story, plan, drawing, behind }: RowsProps) {
  return strokesOf(story, plan, drawing, behind).map(({ look, tone, hue, path }, nth) => (
    <path key={nth} className={styles[look]} data-tone={tone} data-hue={hue} d={path} />
  ));
});

/** The words come after everything that could strike them out. */
export const Words = memo(function Words({ story, drawing }: Pick<RowsProps, 'story' | 'drawing'>) {
  return drawing.room.labels.map(({ x, y, width, height, words, kind, size, tone, hue }, nth) => (
    <text
      key={nth}
      className={styles.words}
      data-kind={kind}
      data-tone={tone}
      data-hue={hueOf(story.commands, hue)}
      x={Math.round(x + width / 2)}
      y={Math.round(y + height / 2 + size * 0.36)}
      fontSize={size}
    >
      {words}
    </text>
  ));
});
