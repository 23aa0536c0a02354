import type { Playhead } from '../../../figures/playhead.ts';
import {
  pointAlongLine,
  rowsBoundingBox,
  type LineSegment as Way,
} from '../../../figures/timeline/drawing.ts';
import { hueOfTermOrCommand } from '../../../figures/timeline/colors.ts';
import { axisPosition, type TimelineLayout } from '../../../figures/timeline/layout.ts';
import type { TimelineMessage, TimelineModel } from '../../../figures/timeline/segments.ts';
import { linePath } from '../../../figures/timeline/svg-paths.ts';
import { usePlayheadTime, type ReadableStore } from '../inspector/animated-store.ts';
import rows from './rows.module.css';
import styles from './Playhead.module.css';

interface PlayheadProps {
  readonly model: TimelineModel;
  readonly layout: TimelineLayout;
  readonly clock: ReadableStore<Playhead>;
  /** Whether the reader has moved the playhead. Until then, the whole run is shown undimmed. */
  readonly isMoved: boolean;
}

/**
 * The playhead's line, and the distance that messages in flight have covered. It's drawn below the labels.
 */
export function PlayheadLine({ model, layout, clock, isMoved }: PlayheadProps) {
  usePlayheadTime(clock);
  const position = axisPosition(layout, model, clock.now());
  const { isVertical, breadth } = layout;
  const { y, height } = rowsBoundingBox(layout);
  return (
    <>
      <path
        className={styles.line}
        d={isVertical ? `M0 ${position}H${breadth}` : `M${position} ${y}v${height}`}
      />
      {isMoved &&
        messagesInFlight(model, layout, clock.now()).map(({ line, arrow }) => (
          <path
            key={arrow.flight.number}
            className={rows.flying}
            {...styleAttributes(arrow, model)}
            d={linePath(line)}
          />
        ))}
    </>
  );
}

interface PlayheadOverlayProps extends PlayheadProps {
  /** Hides what comes after the playhead, while the reader is asked to predict it. */
  readonly isHidden: boolean;
}

/**
 * Drawn above the labels: the time, the tips of messages in flight, and a mask that dims what comes after the
 * playhead.
 */
export function PlayheadOverlay({ model, layout, clock, isMoved, isHidden }: PlayheadOverlayProps) {
  usePlayheadTime(clock);
  const now = clock.now();
  const position = axisPosition(layout, model, now);
  const { isVertical, length, breadth } = layout;
  return (
    <>
      {isMoved && (
        <rect
          className={styles.veil}
          data-hides={isHidden || undefined}
          {...(isVertical
            ? { x: 0, y: position, width: breadth, height: Math.max(0, length - position) }
            : { x: position, y: 0, width: Math.max(0, length - position), height: breadth })}
        />
      )}
      {isMoved &&
        messagesInFlight(model, layout, now).map(({ line: { to }, arrow }) => (
          <circle
            key={arrow.flight.number}
            className={rows.tip}
            {...styleAttributes(arrow, model)}
            cx={to.x}
            cy={to.y}
            r={5}
          />
        ))}
      {/* A compact timeline has no room for the time label below its rows. */}
      {!isVertical && layout.below >= 24 && (
        <g
          transform={`translate(${Math.min(length - 42, Math.max(42, position))} ${breadth - layout.below + 14})`}
        >
          <rect className={styles.pill} x={-42} y={-10} width={84} height={20} rx={10} />
          <path className={styles.ways} d="M-33 -4l-4 4l4 4M33 -4l4 4l-4 4" />
          <text className={styles.time} y={4}>
            {Math.floor(now.time)} ms
          </text>
        </g>
      )}
    </>
  );
}

const styleAttributes = ({ tone, hue, isLost }: TimelineMessage, { commands }: TimelineModel) => ({
  'data-tone': isLost ? 'no' : tone,
  'data-hue': hueOfTermOrCommand(commands, hue),
});

/** The messages in flight, each with a line from its sender to its current position. */
function messagesInFlight(
  model: TimelineModel,
  layout: TimelineLayout,
  now: Playhead,
): readonly { readonly line: Way; readonly arrow: TimelineMessage }[] {
  const position = axisPosition(layout, model, now);
  return model.messages.flatMap((arrow) => {
    const { flight, from, to } = arrow;
    const [sender, receiver] = [layout.lanes.get(flight.from), layout.lanes.get(flight.to)];
    const isOver = flight.end !== null && flight.end.event < now.event;
    if (flight.sent >= now.event || isOver || !sender || !receiver) return [];
    const [start, end] = [layout.timePoints[from]!, layout.timePoints[to]!];
    const whole: Way = layout.isVertical
      ? { from: { x: sender.at, y: start }, to: { x: receiver.at, y: end } }
      : { from: { x: start, y: sender.at }, to: { x: end, y: receiver.at } };
    const fraction = end <= start ? 0 : Math.min(1, Math.max(0, (position - start) / (end - start)));
    return [{ arrow, line: { from: whole.from, to: pointAlongLine(whole, fraction) } }];
  });
}
