import type { DemoLegendLabels, DraggableFault } from '../../../figures/demos/demo.ts';
import { placeLabels, axisTicks, type LaneLabel } from '../../../figures/lanes/label-placement.ts';
import { truncateLanes, type LaneStateBand, type Lane, type Lanes } from '../../../figures/lanes/lanes.ts';
import type { Point } from '../../../figures/geometry.ts';
import {
  amountY,
  messageArrowsAt,
  bandBox,
  cutLinkLines,
  type LaneArrow,
  type LanesLayout,
} from '../../../figures/lanes/layout.ts';
import type { Time } from '../../../sim/index.ts';
import styles from './LanesDiagram.module.css';

interface LanesDiagramProps {
  readonly picture: Lanes;
  readonly legend: DemoLegendLabels | undefined;
  readonly layout: LanesLayout;
  /** What happens later is hidden. */
  readonly now: Time;
  readonly timeOf: (at: Time) => string;
  /** The name of a lane to highlight. */
  readonly highlight?: string | undefined;
  /** The handle's lane and time. */
  readonly held?: (Pick<DraggableFault, 'on' | 'sign'> & { readonly at: Time }) | undefined;
  /** Until this time, the last lane is the same in the other scenario. */
  readonly identicalUntil?: Time | undefined;
}

/** Lanes with their messages, labels and time axis. */
export function LanesDiagram({
  picture: fullRun,
  legend,
  layout,
  now,
  timeOf,
  highlight,
  held,
  identicalUntil,
}: LanesDiagramProps) {
  const { width, height, axis, xOf, hasNamesAbove, time } = layout;
  const picture = truncateLanes(fullRun, now);
  const boxNamed = (name: string | undefined) =>
    layout.lanes[picture.lanes.findIndex((lane) => lane.name === name)];
  const [highlightedBox, handleBox, last] = [boxNamed(highlight), boxNamed(held?.on), layout.lanes.at(-1)!];
  const marker = held && handleBox && { x: xOf(held.at), y: handleBox.y };
  const { labels, footnotes } = placeLabels(picture, layout, now, marker, legend?.off);
  const ticks = axisTicks(layout, timeOf);
  return (
    <>
      <svg
        className={styles.lanes}
        {...{ width, height }}
        viewBox={`0 0 ${width} ${height}`}
        aria-hidden="true"
      >
        {highlightedBox && (
          <rect
            className={styles.highlight}
            y={highlightedBox.y - (hasNamesAbove ? 22 : 8)}
            width={width}
            height={highlightedBox.height + (hasNamesAbove ? 30 : 16)}
          />
        )}
        {ticks.map(({ x }) => (
          <path key={x} className={styles.grid} d={`M${x.toFixed(1)} ${layout.lanes[0]!.y}V${axis}`} />
        ))}
        {picture.lanes
          .flatMap(({ moments = [] }) => moments)
          .map(({ at, words }) => (
            <path key={words} className={styles.moment} d={`M${xOf(at).toFixed(1)} 2V${axis}`} />
          ))}
        {marker && <path className={styles.stem} d={`M${marker.x} 0V${marker.y + handleBox.height}`} />}
        {identicalUntil !== undefined && (
          <rect
            className={styles.alike}
            {...{ x: last.x - 4, y: last.y - 3, height: last.height + 6, rx: 4 }}
            width={xOf(Math.min(now, identicalUntil)) - last.x + 4}
          />
        )}
        {picture.lanes.map((lane, index) => (
          <LaneShapes key={lane.name} {...{ lane, nth: index, layout }} />
        ))}
        {cutLinkLines(picture.lanes, layout).map(({ from, to, y }, index) => (
          <path key={index} className={styles.cut} d={`M${formatPoint({ x: from, y })}H${to.toFixed(1)}`} />
        ))}
        {now < time[1] && <path className={styles.now} d={`M${xOf(now)} 4V${axis}`} />}
        {messageArrowsAt(picture, layout, now).map((arrow, index) => (
          <MessageArrow key={index} {...arrow} />
        ))}
        {labels.map((label, index) => (
          <Text key={index} {...label} />
        ))}
        {marker && (
          <g className={styles.marker} transform={`translate(${formatPoint(marker)})`}>
            <circle r={7} />
            <path d={held.sign && signs[held.sign]} />
          </g>
        )}
        <g className={styles.axis}>
          <path d={`M${last.x} ${axis}h${last.width}`} />
          <text
            x={hasNamesAbove ? width - 12 : 12}
            y={axis + (hasNamesAbove ? 32 : 4)}
            textAnchor={hasNamesAbove ? 'end' : 'start'}
          >
            time →
          </text>
          {ticks.map(({ x, center, text }) => (
            <g key={x}>
              <path d={`M${x.toFixed(1)} ${axis}v4`} />
              <text x={center.toFixed(1)} y={axis + 17} textAnchor="middle">
                {text}
              </text>
            </g>
          ))}
        </g>
      </svg>
      {footnotes.length > 0 && (
        <p className={styles.legend}>
          {footnotes.map(({ laneName, at, text }) => (
            <span key={text}>
              {laneName}, {timeOf(at)}: <b>{text}</b>
            </span>
          ))}
        </p>
      )}
    </>
  );
}

const signs: Partial<Record<NonNullable<DraggableFault['sign']>, string>> = {
  crash: 'M-3 -3l6 6m0 -6l-6 6',
  cut: 'M-3 3l6 -6',
};

interface LaneProps {
  readonly lane: Lane;
  readonly nth: number;
  readonly layout: LanesLayout;
}

function LaneShapes({ lane: { bands, downtime = [], statuses, scale }, nth, layout }: LaneProps) {
  const box = layout.lanes[nth]!;
  const rect = (band: Pick<LaneStateBand, 'from' | 'to' | 'layer'>) => {
    const { x, width, ...rest } = bandBox(layout, nth, band);
    return { ...rest, x: x.toFixed(1), width: width.toFixed(1) };
  };
  const yOf = (amount = 0) => amountY(box, scale!.max, amount);
  const status = statuses?.some(({ words }) => words === 'paused') ? 'paused' : 'down';
  return (
    <g>
      <rect className={styles.base} {...box} />
      {scale &&
        bands.map((band) => (
          <rect
            key={band.from}
            className={styles.bar}
            data-tone={band.tone}
            {...rect(band)}
            y={yOf(band.amount).toFixed(1)}
            height={(yOf(0) - yOf(band.amount)).toFixed(1)}
          />
        ))}
      {scale?.limit && (
        <path className={styles.line} d={`M${box.x} ${yOf(scale.limit.amount)}h${box.width}`} />
      )}
      {bands.map((band, index) =>
        band.isEvent ? (
          <rect key={index} className={styles.event} data-tone={band.tone} {...rect(band)} width={2.5} />
        ) : (
          <rect key={index} {...bandAttributes(band)} {...rect(band)} />
        ),
      )}
      {downtime.map(([from, to]) => (
        <rect key={from} className={`ls-server ${styles.off}`} data-status={status} {...rect({ from, to })} />
      ))}
    </g>
  );
}

/** A band with a role is drawn as a server, and any other as a log cell (src/css/vocabulary.css). */
function bandAttributes({ tone, isPending, isNewlyDurable }: Omit<LaneStateBand, 'from' | 'to' | 'words'>) {
  if (tone === 'leader' || tone === 'follower' || tone === 'candidate')
    return { className: `ls-server ${styles.band}`, 'data-role': tone };
  return {
    className: `ls-cell ${styles.band}`,
    'data-state': tone === 'wrong' ? tone : tone === 'good' || isNewlyDurable ? 'committed' : undefined,
    'data-tone': tone,
    'data-pending': isPending || undefined,
  };
}

const cross = 'm-4 -4l8 8m0 -8l-8 8';

function MessageArrow({ message, start, end, isLost }: LaneArrow) {
  const angle = Math.atan2(end.y - start.y, end.x - start.x);
  const headCorner = (turn: number) =>
    formatPoint({ x: end.x - 8 * Math.cos(angle + turn), y: end.y - 8 * Math.sin(angle + turn) });
  return (
    <g>
      <path
        className={styles.line}
        data-reply={message.isReply || undefined}
        d={`M${formatPoint(start)}L${formatPoint(end)}`}
      />
      {isLost ? (
        <path className={styles.line} d={`M${formatPoint(end)}${cross}`} />
      ) : (
        <path className={styles.head} d={`M${headCorner(0.4)}L${formatPoint(end)}L${headCorner(-0.4)}Z`} />
      )}
    </g>
  );
}

function Text({ text, size, kind, role, band, pointsTo, x, y, width, height }: LaneLabel) {
  const nearest = pointsTo && {
    x: Math.min(x + width, Math.max(x, pointsTo.x)),
    y: Math.min(y + height, Math.max(y, pointsTo.y)),
  };
  return (
    <>
      {nearest && <path className={styles.pointer} d={`M${formatPoint(nearest)}L${formatPoint(pointsTo)}`} />}
      {(kind !== 'band' || band?.isEvent) && (
        <rect
          className={styles.backing}
          {...{ y, height }}
          x={Math.round(x) - 2}
          width={Math.round(width)}
          rx={3}
        />
      )}
      <text
        x={x.toFixed(1)}
        y={(y + height / 2 + size * 0.36).toFixed(1)}
        fontSize={size}
        data-kind={kind}
        data-role={role}
      >
        {text}
      </text>
    </>
  );
}

const formatPoint = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

type LanesLegendProps = Pick<LanesDiagramProps, 'picture' | 'now' | 'legend'>;

/** Explains the marks that have no label, but only those used up to `now`, so that it gives nothing away. */
export function LanesLegend({ picture, now, legend = {} }: LanesLegendProps) {
  const { lanes } = truncateLanes(picture, now);
  const bands = lanes.flatMap(({ bands: laneBands }) => laneBands);
  const messages = picture.messages.filter(({ at }) => at[0] < now);
  const off = lanes.filter(({ downtime }) => downtime?.length);
  const isPaused = off.every(({ statuses }) => statuses?.some(({ words }) => words === 'paused'));
  const swatch = { x: 1, y: 2, width: 20, height: 10 };
  const entries = [
    messages.length > 0 &&
      legend.message && {
        words: legend.message,
        mark: <path className={styles.line} d="M1 7h19m-5 -4l5 4l-5 4" />,
      },
    messages.some(({ isReply }) => isReply) && {
      words: 'reply',
      mark: <path className={styles.line} data-reply d="M1 7h20" />,
    },
    messages.some(({ isLost, at }) => isLost && at[0] + at[1] <= 2 * now) && {
      words: 'lost message',
      mark: <path className={styles.line} d={`M1 7h15${cross}`} />,
    },
    bands.some(({ isPending, words }) => isPending && words !== 'waits') && {
      words: legend.pending ?? 'pending',
      mark: <rect {...bandAttributes({ isPending: true })} {...swatch} />,
    },
    bands.some(({ isNewlyDurable }) => isNewlyDurable) && {
      words: legend.safe ?? 'committed',
      mark: <path className={styles.line} d="M7 8l3 4l6 -10" />,
    },
    off.length > 0 && {
      words: legend.off ?? (isPaused ? 'paused' : 'down'),
      mark: (
        <rect className={`ls-server ${styles.off}`} data-status={isPaused ? 'paused' : 'down'} {...swatch} />
      ),
    },
    lanes.some(({ cuts }) => cuts?.length) && {
      words: 'link cut',
      mark: <path className={styles.cut} d="M0 7h22" />,
    },
    picture.branches?.indistinguishableUntil !== undefined && {
      words: 'identical in both scenarios',
      mark: <rect className={styles.alike} {...swatch} />,
    },
  ];
  return (
    <p className={styles.legend} aria-hidden="true">
      {entries.map(
        (entry) =>
          entry && (
            <span key={entry.words}>
              <svg className={styles.lanes} width={22} height={14}>
                {entry.mark}
              </svg>
              {entry.words}
            </span>
          ),
      )}
    </p>
  );
}
