import type { Moment } from '../../../figures/playhead.ts';
import { pointOn, rowsOf, type Line as Way } from '../../../figures/timeline/drawing.ts';
import { hueOf } from '../../../figures/timeline/colors.ts';
import { along, type Layout } from '../../../figures/timeline/layout.ts';
import type { Arrow, TimelineModel } from '../../../figures/timeline/segments.ts';
import { lineOf } from '../../../figures/timeline/shapes.ts';
import { useTime, type Source } from '../inspector/live.ts';
import rows from './rows.module.css';
import styles from './now.module.css';

interface MomentProps {
  readonly story: TimelineModel;
  readonly plan: Layout;
  readonly clock: Source<Moment>;
  /** Whether the reader has moved the time. Until then, all of the run is there to be read. */
  readonly isMoved: boolean;
}

/** The moment as a line across the rows, and the messages on their way, as far as they have come. No words are under them. */
export function Line({ story, plan, clock, isMoved }: MomentProps) {
  useTime(clock);
  const here = along(plan, story, clock.now());
  const { isDown, breadth } = plan;
  const { y, height } = rowsOf(plan);
  return (
    <>
      <path className={styles.line} d={isDown ? `M0 ${here}H${breadth}` : `M${here} ${y}v${height}`} />
      {isMoved &&
        underway(story, plan, clock.now()).map(({ line, arrow }) => (
          <path
            key={arrow.flight.number}
            className={rows.flying}
            {...lookOf(arrow, story)}
            d={lineOf(line)}
          />
        ))}
    </>
  );
}

interface NowProps extends MomentProps {
  /** The future is hidden while the picture asks about it. */
  readonly isHidden: boolean;
}

/** The time, the tips of the messages on their way, and a veil over the future. */
export function Now({ story, plan, clock, isMoved, isHidden }: NowProps) {
  useTime(clock);
  const now = clock.now();
  const here = along(plan, story, now);
  const { isDown, length, breadth } = plan;
  return (
    <>
      {isMoved && (
        <rect
          className={styles.veil}
          data-hides={isHidden || undefined}
          {...(isDown
            ? { x: 0, y: here, width: breadth, height: Math.max(0, length - here) }
            : { x: here, y: 0, width: Math.max(0, length - here), height: breadth })}
        />
      )}
      {isMoved &&
        underway(story, plan, now).map(({ line: { to }, arrow }) => (
          <circle
            key={arrow.flight.number}
            className={rows.tip}
            {...lookOf(arrow, story)}
            cx={to.x}
            cy={to.y}
            r={5}
          />
        ))}
      {/* A compact timeline has no room for the time label below its rows. */}
      {!isDown && plan.below >= 24 && (
        <g transform={`translate(${Math.min(length - 42, Math.max(42, here))} ${breadth - plan.below + 14})`}>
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

const lookOf = ({ tone, hue, isLost }: Arrow, { commands }: TimelineModel) => ({
  'data-tone': isLost ? 'no' : tone,
  'data-hue': hueOf(commands, hue),
});

/** The messages that have been sent and have not ended. */
function underway(
  story: TimelineModel,
  plan: Layout,
  now: Moment,
): readonly { readonly line: Way; readonly arrow: Arrow }[] {
  const here = along(plan, story, now);
  return story.messages.flatMap((arrow) => {
    const { flight, from, to } = arrow;
    const [sender, receiver] = [plan.lanes.get(flight.from), plan.lanes.get(flight.to)];
    const isOver = flight.end !== null && flight.end.event < now.event;
    if (flight.sent >= now.event || isOver || !sender || !receiver) return [];
    const [start, end] = [plan.beats[from]!, plan.beats[to]!];
    const whole: Way = plan.isDown
      ? { from: { x: sender.at, y: start }, to: { x: receiver.at, y: end } }
      : { from: { x: start, y: sender.at }, to: { x: end, y: receiver.at } };
    const share = end <= start ? 0 : Math.min(1, Math.max(0, (here - start) / (end - start)));
    return [{ arrow, line: { from: whole.from, to: pointOn(whole, share) } }];
  });
}
