import { memo } from 'react';
import type { ComparedRunOverlay } from '../../../figures/timeline/overlay.ts';
import type { TimelineDrawing } from '../../../figures/timeline/drawing.ts';
import { hueOfTermOrCommand } from '../../../figures/timeline/colors.ts';
import type { TimelineLayout } from '../../../figures/timeline/layout.ts';
import type { TimelineModel } from '../../../figures/timeline/segments.ts';
import { timelinePaths } from '../../../figures/timeline/svg-paths.ts';
import styles from './rows.module.css';

interface TimelineShapesProps {
  readonly model: TimelineModel;
  readonly layout: TimelineLayout;
  readonly drawing: TimelineDrawing;
  readonly behind: ComparedRunOverlay | undefined;
}

/** All shapes that don't depend on the playhead. */
export const TimelineShapes = memo(function TimelineShapes({
  model,
  layout,
  drawing,
  behind,
}: TimelineShapesProps) {
  return timelinePaths(model, layout, drawing, behind).map(({ look, tone, hue, path }, index) => (
    <path key={index} className={styles[look]} data-tone={tone} data-hue={hue} d={path} />
  ));
});

/** The labels. They're rendered after the shapes, so that no line crosses them out. */
export const TimelineLabels = memo(function TimelineLabels({
  model,
  drawing,
}: Pick<TimelineShapesProps, 'model' | 'drawing'>) {
  return drawing.placer.labels.map(({ x, y, width, height, words, kind, size, tone, hue }, index) => (
    <text
      key={index}
      className={styles.words}
      data-kind={kind}
      data-tone={tone}
      data-hue={hueOfTermOrCommand(model.commands, hue)}
      x={Math.round(x + width / 2)}
      y={Math.round(y + height / 2 + size * 0.36)}
      fontSize={size}
    >
      {words}
    </text>
  ));
});
