import type { CSSProperties } from 'react';
import type { SceneArrow, SceneEvent, SceneDiagram } from '../../../scenes/scene.ts';
import styles from './Scene.module.css';

/** The height of every scene, in pixels. */
export const sceneHeightPx = 230;
const verticalMargin = 8;
const narrowWidth = 560;

/** Maps actors to x coordinates and times to y coordinates, in pixels. */
export function layOutScene({ actors, time: [from, to] }: SceneDiagram, width: number) {
  const names = actors.map(({ name }) => name);
  const plotHeight = sceneHeightPx - 2 * verticalMargin;
  // Leave room for labels beside the outer actors.
  const sideMargin = Math.max(width / names.length / 2, width < narrowWidth ? 0 : 135);
  const spacing = (width - 2 * sideMargin) / Math.max(1, names.length - 1);
  return {
    x: (name: string) => sideMargin + names.indexOf(name) * spacing,
    y: (at: number) => verticalMargin + ((at - from) / (to - from)) * plotHeight,
    timeAt: (y: number) => from + ((y - verticalMargin) / plotHeight) * (to - from),
  };
}

/** The actors' lifelines, with their messages and events. */
export function SequenceDiagram({
  picture,
  width,
}: {
  readonly picture: SceneDiagram;
  readonly width: number;
}) {
  const { actors, arrows = [], marks = [], time } = picture;
  const { x, y } = layOutScene(picture, width);
  return (
    <svg width={width} height={sceneHeightPx} viewBox={`0 0 ${width} ${sceneHeightPx}`} aria-hidden="true">
      {actors.map(({ name, off = [] }) => (
        <g key={name} className={styles.life}>
          <path d={`M${x(name)} ${y(time[0])}V${y(time[1])}`} />
          {off.map(([from, to]) => (
            <path key={from} data-off d={`M${x(name)} ${y(from)}V${y(to)}`} />
          ))}
        </g>
      ))}
      {arrows.map((arrow, index) => (
        <ArrowLine key={index} {...arrow} {...{ x, y }} />
      ))}
      {marks.map((mark, index) => {
        const { on, at, text, hue, is } = mark;
        const side = sideOf(x(on), text, width);
        return (
          <g key={index} className={styles.mark} data-is={is} style={hueStyle(hue)}>
            {is === 'crash' ? <path d={crossAt(x(on), y(at))} /> : <circle cx={x(on)} cy={y(at)} r={3.5} />}
            <text
              x={x(on) + gap * side}
              y={labelY(marks, mark, y) + 5}
              textAnchor={side > 0 ? 'start' : 'end'}
            >
              {text}
            </text>
          </g>
        );
      })}
    </svg>
  );
}

const gap = 16;
const charWidth = 7.6;
const lineHeight = 18;

/** Puts a label on the outer side of its lifeline if it fits, because the arrows are on the inner side. */
function sideOf(x: number, text: string, width: number): 1 | -1 {
  const outside = x < width / 2 ? -1 : 1;
  const room = outside < 0 ? x : width - x;
  return room >= gap + text.length * charWidth ? outside : outside < 0 ? 1 : -1;
}

/** The y coordinate of an event's label, pushed down so that it doesn't overlap earlier labels. */
function labelY(marks: readonly SceneEvent[], mark: SceneEvent, y: (at: number) => number): number {
  const before = marks.filter(
    (other) =>
      other.on === mark.on &&
      other !== mark &&
      (other.at < mark.at || (other.at === mark.at && marks.indexOf(other) < marks.indexOf(mark))),
  );
  return Math.max(y(mark.at), ...before.map((other) => labelY(before, other, y) + lineHeight));
}

type Scales = Pick<ReturnType<typeof layOutScene>, 'x' | 'y'>;

function ArrowLine({ from, to, at: [sent, arrives], text, hue, isLost, x, y }: SceneArrow & Scales) {
  // A lost message stops about a third of the way.
  const fraction = isLost ? 0.35 : 1;
  const [x1, y1] = [x(from), y(sent)];
  const [x2, y2] = [x1 + (x(to) - x1) * fraction, y1 + (y(arrives) - y1) * fraction];
  return (
    <g className={styles.arrow} data-lost={isLost || undefined} style={hueStyle(hue)}>
      <path d={`M${x1} ${y1}L${x2} ${y2}`} />
      <path d={isLost ? crossAt(x2, y2) : headAt(x2, y2, Math.atan2(y2 - y1, x2 - x1))} data-head />
      {text && (
        <text x={x1} y={y1 + 5} textAnchor="middle">
          {text}
        </text>
      )}
    </g>
  );
}

const hueStyle = (hue: number | undefined): CSSProperties | undefined =>
  hue === undefined ? undefined : ({ '--hue': `var(--ls-hue-${hue})` } as CSSProperties);

const crossAt = (x: number, y: number) => `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`;

/** The head of an arrow that arrives at an angle, in radians. */
function headAt(x: number, y: number, angle: number): string {
  const barb = (turn: number) => `${x - 11 * Math.cos(angle + turn)} ${y - 11 * Math.sin(angle + turn)}`;
  return `M${barb(0.42)}L${x} ${y}L${barb(-0.42)}Z`;
}
