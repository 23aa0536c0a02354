import type { DemoLegendLabels, DraggableFault } from '../../../demos/demo.ts';
import { placeLabels, axisTicks, type LaneLabel } from '../../../figures/lanes/label-placement.ts';
import {
  differingBands,
  truncateLanes,
  type LaneStateBand,
  type Hue,
  type Lane,
  type Lanes,
} from '../../../figures/lanes/lanes.ts';
import type { Point } from '../../../figures/geometry.ts';
import {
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
  /** The same run with or without the fix. Only what differs is drawn, as a thin strip under each lane. */
  readonly other?: Lanes | undefined;
  readonly places: LanesLayout;
  /** What happens later is hidden. */
  readonly now: Time;
  readonly timeOf: (at: Time) => string;
  /** The name of a lane to highlight. */
  readonly highlight?: string | undefined;
  /** The handle's lane and time. */
  readonly held?: (Pick<DraggableFault, 'on' | 'sign'> & { readonly at: Time }) | undefined;
  /** Until this time, the last lane is the same in the other scenario. */
  readonly alikeUntil?: Time | undefined;
}

/** Lanes with their messages, labels and time axis. */
export function LanesDiagram({
  picture: fullRun,
  other,
  places,
  now,
  timeOf,
  highlight,
  held,
  alikeUntil,
}: LanesDiagramProps) {
  const { width, height, axis, along, isNarrow, time } = places;
  const picture = truncateLanes(fullRun, now);
  const boxNamed = (name: string | undefined) =>
    places.lanes[picture.lanes.findIndex((lane) => lane.name === name)];
  const [highlightedBox, handleBox, last] = [boxNamed(highlight), boxNamed(held?.on), places.lanes.at(-1)!];
  const marker = held && handleBox && { x: along(held.at), y: handleBox.y };
  const { labels, footnotes } = placeLabels(picture, places, now, marker);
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
            y={highlightedBox.y - (isNarrow ? 22 : 8)}
            width={width}
            height={highlightedBox.height + (isNarrow ? 30 : 16)}
          />
        )}
        {alikeUntil !== undefined && (
          <rect
            className={styles.alike}
            {...{ x: last.x - 4, y: last.y - 3, height: last.height + 6, rx: 4 }}
            width={along(Math.min(now, alikeUntil)) - last.x + 4}
          />
        )}
        {picture.lanes.map((lane, index) => (
          <LaneShapes key={lane.name} {...{ lane, nth: index, places }} other={other?.lanes[index]} />
        ))}
        {cutLinkLines(picture.lanes, places).map(({ from, to, y }, index) => (
          <path key={index} className={styles.cut} d={`M${formatPoint({ x: from, y })}H${to.toFixed(1)}`} />
        ))}
        {now < time[1] && <path className={styles.now} d={`M${along(now)} 4V${axis}`} />}
        {marker && <path className={styles.stem} d={`M${marker.x} 0V${marker.y + handleBox.height}`} />}
        {messageArrowsAt(picture, places, now).map((arrow, index) => (
          <MessageArrow key={index} {...arrow} />
        ))}
        {labels.map((label, index) => (
          <Text key={index} {...label} />
        ))}
        {marker && (
          <g className={styles.marker} transform={`translate(${formatPoint(marker)})`}>
            <circle r={7} />
            <path d={signs[held.sign]} />
          </g>
        )}
        <g className={styles.axis}>
          <path d={`M${last.x} ${axis}h${last.width}`} />
          <text
            x={isNarrow ? width - 12 : 12}
            y={axis + (isNarrow ? 32 : 4)}
            textAnchor={isNarrow ? 'end' : 'start'}
          >
            time →
          </text>
          {axisTicks(places, timeOf).map(({ x, center, words }) => (
            <g key={x}>
              <path d={`M${x.toFixed(1)} ${axis}v4`} />
              <text x={center.toFixed(1)} y={axis + 17} textAnchor="middle">
                {words}
              </text>
            </g>
          ))}
        </g>
      </svg>
      {footnotes.length > 0 && (
        <p className={styles.legend} data-footnotes>
          {footnotes.map(({ of, at, words }) => (
            <span key={words}>
              {of}, {timeOf(at)}: <b>{words}</b>
            </span>
          ))}
        </p>
      )}
    </>
  );
}

const signs: Partial<Record<DraggableFault['sign'], string>> = {
  crash: 'M-3 -3l6 6m0 -6l-6 6',
  cut: 'M-3 3l6 -6',
};

interface LaneProps {
  readonly lane: Lane;
  readonly nth: number;
  readonly places: LanesLayout;
  readonly other: Lane | undefined;
}

function LaneShapes({
  lane: { bands: laneBands, level, downtime: off = [] },
  nth: index,
  places,
  other,
}: LaneProps) {
  const { x, y, width, height } = places.lanes[index]!;
  const bottom = y + height;
  const outline = ({ at }: NonNullable<Lane['level']>) =>
    at.map(([time, share]) => formatPoint({ x: places.along(time), y: bottom - share * height })).join('L');
  const rect = (band: Pick<LaneStateBand, 'from' | 'to' | 'layer'>) => {
    const box = bandBox(places, index, band);
    return { ...box, x: box.x.toFixed(1), width: box.width.toFixed(1) };
  };
  return (
    <g>
      <rect className={styles.base} {...{ x, y, width, height }} />
      {other?.level?.at[0] && (
        <path
          className={styles.top}
          {...colored(other.level.hue)}
          data-other
          d={`M${outline(other.level)}`}
        />
      )}
      {level?.at[0] && (
        <g {...colored(level.hue)}>
          <path
            className={styles.level}
            d={`M${outline(level)}V${bottom}H${places.along(level.at[0][0])}Z`}
          />
          <path className={styles.top} d={`M${outline(level)}`} />
        </g>
      )}
      {laneBands.map((band, index) => (
        <rect key={index} className={styles.band} {...tinted(band)} {...rect(band)} />
      ))}
      {(other ? differingBands(laneBands, other.bands) : []).map((band, index) => (
        <rect
          key={index}
          className={styles.strip}
          {...colored(band.hue)}
          {...rect(band)}
          y={bottom + 2}
          height={4}
        />
      ))}
      {off.map(([from, to]) => (
        <rect key={from} className={styles.off} {...rect({ from, to })} />
      ))}
    </g>
  );
}

const cross = 'm-4 -4l8 8m0 -8l-8 8';

function MessageArrow({ message, start, end, isLost }: LaneArrow) {
  const angle = Math.atan2(end.y - start.y, end.x - start.x);
  const barb = (turn: number) =>
    formatPoint({ x: end.x - 8 * Math.cos(angle + turn), y: end.y - 8 * Math.sin(angle + turn) });
  return (
    <g className={styles.message} {...colored(isLost ? 'wrong' : message.hue)}>
      <path d={`M${formatPoint(start)}L${formatPoint(end)}${isLost ? cross : ''}`} />
      {!isLost && <path data-head d={`M${barb(0.4)}L${formatPoint(end)}L${barb(-0.4)}Z`} />}
    </g>
  );
}

function Text({ words, size, kind, band, pointsTo, x, y, width, height }: LaneLabel) {
  const nearest = pointsTo && {
    x: Math.min(x + width, Math.max(x, pointsTo.x)),
    y: Math.min(y + height, Math.max(y, pointsTo.y)),
  };
  return (
    <>
      {nearest && <path className={styles.pointer} d={`M${formatPoint(nearest)}L${formatPoint(pointsTo)}`} />}
      {kind === 'cut' && (
        <rect className={styles.backing} {...{ y, height }} x={Math.round(x) - 3} width={Math.round(width)} />
      )}
      <text
        x={x.toFixed(1)}
        y={(y + height / 2 + size * 0.36).toFixed(1)}
        fontSize={size}
        data-kind={kind}
        {...(band && kind === 'band' && tinted(band))}
      >
        {words}
      </text>
    </>
  );
}

const formatPoint = ({ x, y }: Point): string => `${x.toFixed(1)} ${y.toFixed(1)}`;

const colored = (hue: Hue | undefined) =>
  typeof hue === 'number' ? { 'data-hue': hue } : { 'data-is': hue };

const tinted = ({ hue, isUnsure }: Pick<LaneStateBand, 'hue' | 'isUnsure'>) => ({
  ...colored(hue),
  'data-tint': isUnsure ? 'pale' : 'solid',
});

interface LanesLegendProps extends Pick<LanesDiagramProps, 'picture' | 'now'> {
  readonly legend: DemoLegendLabels | undefined;
  /** What the thin strips show, if there are any. */
  readonly otherName: string | undefined;
}

/** The legend. It lists only the marks that the figure has used up to `now`, so that it gives nothing away. */
export function LanesLegend({ picture, now, legend = {}, otherName }: LanesLegendProps) {
  const { lanes } = truncateLanes(picture, now);
  const bands = lanes.flatMap(({ bands: laneBands }) => laneBands);
  const messages = picture.messages.filter(({ at }) => at[0] < now);
  const off = lanes.filter(({ downtime: off }) => off?.length);
  const isPaused = off.every(({ statuses }) => statuses?.some(({ words }) => words === 'paused'));
  const levels = new Map(lanes.flatMap(({ level }) => (level?.name ? [[level.name, level.hue]] : [])));
  const swatch = { x: 1, y: 2, width: 20, height: 10 };
  const entries = [
    messages.length > 0 && {
      words: legend.message ?? 'message',
      mark: <path className={styles.top} d="M1 7h19m-5 -4l5 4l-5 4" />,
    },
    messages.some(({ isLost, at }) => isLost && at[0] + at[1] <= 2 * now) && {
      words: 'lost message',
      mark: <path className={styles.top} data-is="wrong" d={`M1 7h15${cross}`} />,
    },
    bands.some(({ isUnsure }) => isUnsure) && {
      words: legend.pending ?? 'pending',
      mark: <rect className={styles.band} data-tint="pale" {...swatch} />,
    },
    bands.some(({ isNewlyDurable }) => isNewlyDurable) && {
      words: legend.safe ?? 'committed',
      mark: <path className={styles.top} d="M7 8l3 4l6 -10" />,
    },
    off.length > 0 && {
      words: legend.off ?? (isPaused ? 'paused' : 'down'),
      mark: <rect className={styles.off} {...swatch} />,
    },
    lanes.some(({ cuts }) => cuts?.length) && {
      words: 'link cut',
      mark: <path className={styles.cut} d="M0 7h22" />,
    },
    ...[...levels].map(([words, hue]) => ({
      words: `height: ${words}`,
      mark: <path className={styles.level} {...colored(hue)} d="M1 13V2l10 7V2l10 7v4z" />,
    })),
    picture.branches && {
      words: 'identical in both scenarios',
      mark: <rect className={styles.alike} {...swatch} />,
    },
    otherName && { words: otherName, mark: <rect className={styles.strip} {...swatch} y={5} height={4} /> },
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
