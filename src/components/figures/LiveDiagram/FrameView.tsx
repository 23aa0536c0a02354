import clsx from 'clsx';
import { useMemo, type CSSProperties, type ReactNode } from 'react';
import { describeFrame } from '../../../figures/diagram/describe.ts';
import {
  diagramLayouts,
  type DiagramLayout,
  type DiagramPoint,
  type Rect,
} from '../../../figures/diagram/diagram.ts';
import type { DiagramFrame } from '../../../figures/diagram/frame.ts';
import { pointAlong, centerOf } from '../../../figures/diagram/geometry.ts';
import {
  fontSizesPx,
  layOutFrame,
  cylinderCapHeight,
  type DrawnBox,
  type DrawnLink,
  type DrawnMessage,
  type DrawnText,
} from '../../../figures/diagram/layout.ts';
import type { DiagramAction } from '../../../figures/diagram/fault-injection.ts';
import { VisuallyHidden } from '../../ui/VisuallyHidden.tsx';
import { PowerIcon, StorageIcon, TimerRing } from './icons.tsx';
import styles from './FrameView.module.css';

interface FrameViewProps {
  readonly frame: DiagramFrame;
  /** The frame that the reader comes from. Messages travel from where they were, and what has changed is highlighted. */
  readonly previous?: DiagramFrame | undefined;
  /** Each action gets a button on its box or message. */
  readonly actions?: readonly DiagramAction[];
  readonly onAction?: (action: DiagramAction) => void;
  /** Drawn on top of the frame. */
  readonly overlay?: ReactNode;
  /** The only layout to render, for a frame that changes often. It must be the one that fits the container. */
  readonly onlyLayout?: DiagramLayout;
}

/**
 * Draws one frame, with its text alternative. It renders both layouts, and a container query picks one, so the server
 * needs no measurements.
 */
export const FrameView = (props: FrameViewProps) => (
  <div className={styles.frame}>
    <VisuallyHidden>{describeFrame(props.frame).join(' ')}</VisuallyHidden>
    {(props.onlyLayout ? [props.onlyLayout] : diagramLayouts).map((layout) => (
      <FrameDrawing key={layout} layout={layout} {...props} />
    ))}
  </div>
);

function FrameDrawing({
  frame,
  previous,
  layout,
  actions = [],
  onAction,
  overlay,
}: FrameViewProps & { readonly layout: DiagramLayout }) {
  const { width, height, boxes, groups, links, messages } = useMemo(
    () => layOutFrame(frame, layout),
    [frame, layout],
  );
  const before = useMemo(() => previous && layOutFrame(previous, layout), [previous, layout]);
  const isIn = (all: readonly DrawnMessage[], { message }: DrawnMessage) =>
    all.some((each) => each.message.id === message.id);
  const arrived = before?.messages.filter((each) => !isIn(messages, each)) ?? [];
  const percent = ([x, y, w, h]: Rect): CSSProperties => ({
    left: `${((x + w / 2) / width) * 100}%`,
    top: `${((y + h / 2) / height) * 100}%`,
    width: `${(w / width) * 100}%`,
    height: `${(h / height) * 100}%`,
  });
  return (
    <div className={styles.picture} data-layout={layout} data-arrivals={arrived.length > 0 || undefined}>
      <svg viewBox={`0 0 ${width} ${height}`} width={width} height={height} aria-hidden>
        {groups.map(({ rect, name }) => (
          <g key={name.text}>
            <rect className={styles.group} {...rectOf(rect)} rx={12} />
            <SvgText {...name} />
          </g>
        ))}
        {links.map((link) => (
          <Link key={`${link.from} ${link.to}`} {...link} />
        ))}
        {boxes.map((box, index) => (
          <Box key={box.box.id} drawn={box} before={before?.boxes[index]} canCrash={onAction !== undefined} />
        ))}
        {arrived.map((each) => (
          <Message key={`gone ${each.message.id}`} drawn={each} motion="arrives" />
        ))}
        {messages.map((each) => (
          <Message
            key={each.message.id}
            drawn={each}
            motion={before && !isIn(before.messages, each) ? 'leaves' : undefined}
          />
        ))}
      </svg>
      {overlay}
      {actions.map((action) => {
        const target =
          action.kind === 'drop'
            ? messages.find(({ message }) => message.id === action.target)
            : boxes.find(({ box }) => box.id === action.target);
        return (
          target && (
            <button
              key={action.target}
              type="button"
              className={`clean-btn ${styles.action}`}
              style={percent(target.rect)}
              data-action={action.kind}
              aria-label={action.label}
              title={action.label}
              onClick={() => onAction?.(action)}
            />
          )
        );
      })}
    </div>
  );
}

const round = (value: number) => Math.round(value * 10) / 10;
const rectOf = ([x, y, width, height]: Rect) => ({ x: round(x), y: round(y), width: round(width), height });

/** Moves a shape that points to the right to a point, and turns it in a direction. */
const pointing = ([x, y]: DiagramPoint, [dx, dy]: DiagramPoint) =>
  `matrix(${[dx, dy, -dy, dx, x, y].map((value) => value.toFixed(2)).join(' ')})`;

function SvgText({
  text,
  font,
  rect,
  align,
  className,
}: DrawnText & { readonly className?: string | undefined }) {
  const x = rect[0] + { start: 0, middle: rect[2] / 2, end: rect[2] }[align];
  // `dominant-baseline` differs between browsers and fonts.
  const y = centerOf(rect)[1] + 0.35 * fontSizesPx[font];
  return (
    <text
      x={round(x)}
      y={round(y)}
      textAnchor={align}
      fontSize={fontSizesPx[font]}
      className={clsx(styles[font], className)}
    >
      {text}
    </text>
  );
}

function Link({ path, kind, label }: DrawnLink) {
  const { point, direction } = pointAlong(path, 1);
  return (
    <g className={styles.link} data-kind={kind}>
      <polyline points={path.map((each) => each.map(round).join()).join(' ')} />
      {kind === 'arrow' && <path d="M1 0 -8 4.5 -8 -4.5Z" transform={pointing(point, direction)} />}
      {kind === 'cut' && (
        <path d="M-5 -5 5 5M-5 5 5 -5" transform={pointing(pointAlong(path, 0.5).point, [1, 0])} />
      )}
      {label && (
        <>
          <rect {...rectOf([label.rect[0] - 2, label.rect[1] - 2, label.rect[2] + 4, 16])} />
          <SvgText {...label} />
        </>
      )}
    </g>
  );
}

interface BoxProps {
  readonly drawn: DrawnBox;
  readonly before: DrawnBox | undefined;
  readonly canCrash: boolean;
}

function Box({ drawn: { box, rect, name, status, controls, timer, sections }, before, canCrash }: BoxProps) {
  const [x, y, width, height] = rect;
  const arc = (sweep: 0 | 1, dx: number) => `a${width / 2} ${cylinderCapHeight / 2} 0 0 ${sweep} ${dx} 0`;
  return (
    <g
      className={styles.box}
      data-kind={box.kind}
      data-role={box.role}
      data-wrong={box.isWrong || undefined}
      data-status={box.isDown ? 'down' : box.status === 'Paused' ? 'paused' : undefined}
    >
      {box.kind === 'store' ? (
        <path
          className={clsx('ls-server', styles.shape)}
          d={`M${x} ${y + cylinderCapHeight / 2}${arc(1, width)}v${height - cylinderCapHeight}${arc(1, -width)}Zm${width} 0${arc(1, -width)}`}
        />
      ) : (
        <rect
          className={clsx('ls-server', styles.shape)}
          {...rectOf(rect)}
          rx={box.kind === 'client' ? Math.min(26, height / 2) : 8}
        />
      )}
      <SvgText {...name} />
      {status && <SvgText {...status} className={styles.status} />}
      {box.runsSolution && (
        <g className={styles.solution}>
          <rect x={x + 8} y={y - 7} width={66} height={14} rx={7} />
          <text x={x + 41} y={y + 3.5} textAnchor="middle" fontSize={fontSizesPx.small}>
            your code
          </text>
        </g>
      )}
      {controls && canCrash && <PowerIcon position={centerOf(controls)} />}
      {timer && <TimerRing position={centerOf(timer)} left={box.timeLeft!} />}
      {sections.map(({ storage, rect: sectionRect, label, notes, items }, index) => (
        <g key={index} className={styles.section} data-storage={storage}>
          {label && (
            <>
              <rect className={styles.area} {...rectOf(sectionRect)} rx={5} />
              <StorageIcon storage={storage} position={[sectionRect[0] + 11, centerOf(label.rect)[1]]} />
              <SvgText {...label} />
            </>
          )}
          {notes.map((note, textIndex) => (
            <SvgText key={textIndex} {...note} />
          ))}
          {items.map(({ key, row, rect: itemRect, texts }) => (
            <g
              key={key}
              className={styles.item}
              data-new={
                (before && !before.sections[index]?.items.some((old) => old.key === key)) || undefined
              }
            >
              <rect
                className="ls-cell"
                data-state={
                  row.isWrong ? 'wrong' : 'index' in row && !row.isPending ? 'committed' : undefined
                }
                data-pending={(row.isPending && !('index' in row)) || undefined}
                {...rectOf(itemRect)}
                rx={3}
              />
              {texts.map((text, textIndex) => (
                <SvgText key={textIndex} {...text} />
              ))}
            </g>
          ))}
        </g>
      ))}
    </g>
  );
}

interface MessageProps {
  readonly drawn: DrawnMessage;
  readonly motion: 'leaves' | 'arrives' | undefined;
}

function Message({ drawn: { message, rect, text, path, direction }, motion }: MessageProps) {
  const [x, y] = centerOf(rect);
  const end = motion === 'leaves' ? path[0]! : path.at(-1)!;
  const offset = { '--to-end': `${round(end[0] - x)}px ${round(end[1] - y)}px` } as CSSProperties;
  return (
    <g
      className={styles.message}
      data-kind={message.kind}
      data-lost={message.isLost || undefined}
      data-motion={motion}
      style={offset}
    >
      <rect {...rectOf(rect)} rx={message.kind === 'disk' ? 4 : 11} />
      <path
        d={message.isLost ? 'M-3.5 -3.5 3.5 3.5M-3.5 3.5 3.5 -3.5' : 'M-4.5 0H4M0.5 -3.5 4 0 0.5 3.5'}
        transform={pointing([rect[0] + 12, y], message.isLost ? [1, 0] : direction)}
      />
      <SvgText {...text} />
    </g>
  );
}
