import {
  layOutScene,
  sceneHeightPx,
  sceneScales,
  type HandlePosition,
} from '../../../figures/scenes/layout.ts';
import type { SceneDiagram } from '../../../figures/scenes/scene.ts';
import styles from './Scene.module.css';

interface SceneDrawingProps {
  readonly diagram: SceneDiagram;
  readonly handles: readonly HandlePosition[];
  readonly width: number;
}

/** The actors' lifelines, with their messages and events. */
export function SceneDrawing({ diagram, handles, width }: SceneDrawingProps) {
  const { x, y } = sceneScales(diagram, width);
  const { arrows, marks, fontSize } = layOutScene(diagram, handles, width);
  return (
    <svg width={width} height={sceneHeightPx} fontSize={fontSize} aria-hidden="true">
      {diagram.actors.map(({ name, off = [] }) => (
        <g key={name} className={styles.lifeline}>
          <path d={`M${x(name)} 0V${y(diagram.time[1])}`} />
          {off.map(([from, to]) => (
            <path key={from} data-off d={`M${x(name)} ${y(from)}V${y(to)}`} />
          ))}
        </g>
      ))}
      {arrows.map(({ x1, y1, dx, dy, isReply, isLost }, index) => (
        <g key={index} className={styles.arrow}>
          <path d={`M${x1} ${y1}l${dx} ${dy}`} strokeDasharray={isReply ? '5 4' : undefined} />
          <path d={isLost ? crossAt(x1 + dx, y1 + dy) : headAt(x1 + dx, y1 + dy, Math.atan2(dy, dx))} />
        </g>
      ))}
      {arrows.map(({ text, label }, index) => (
        <text key={index} x={label.x} y={label.y} dy="0.35em">
          {text}
        </text>
      ))}
      {marks.map(({ x, y, text, label, is, role }, index) => (
        <g key={index} className={styles.mark} data-is={is} data-role={role}>
          {is === 'crash' ? <path d={crossAt(x, y)} /> : <circle cx={x} cy={y} r={3.5} />}
          {label && (
            <text x={label.x} y={label.y} dy="0.35em">
              {text}
            </text>
          )}
        </g>
      ))}
    </svg>
  );
}

const crossAt = (x: number, y: number) => `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`;

/** The head of an arrow that arrives at an angle, in radians. */
function headAt(x: number, y: number, angle: number): string {
  const headCorner = (turn: number) => `${x - 8 * Math.cos(angle + turn)} ${y - 8 * Math.sin(angle + turn)}`;
  return `M${headCorner(0.42)}L${x} ${y}L${headCorner(-0.42)}Z`;
}
