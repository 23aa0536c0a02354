import type { PointerEvent } from 'react';
import type { SceneHandle, TimeHandle, SceneDiagram } from '../../../figures/scenes/scene.ts';
import { sceneScales } from '../../../figures/scenes/layout.ts';
import { isDragging, timeAfterKey } from '../../ui/slider-input.ts';
import styles from './Scene.module.css';

export interface TimeSlidersProps {
  readonly diagram: SceneDiagram;
  readonly width: number;
  readonly handles: Readonly<Record<string, SceneHandle>>;
  readonly values: Readonly<Record<string, number>>;
  readonly onMove: (name: string, value: number) => void;
}

/** The draggable handles on the lifelines. Each is an ARIA slider, so it also moves with the arrow keys. */
export function TimeSliders({ diagram, width, handles, values, onMove }: TimeSlidersProps) {
  const { x, y, timeAt } = sceneScales(diagram, width);
  return Object.entries(handles).map(([name, handle]) => {
    if ('options' in handle) return null;
    const value = values[name]!;
    const moveTo = (to: number) => onMove(name, Math.min(handle.to, Math.max(handle.from, Math.round(to))));
    return (
      <div
        key={name}
        role="slider"
        tabIndex={0}
        aria-label={handle.label}
        aria-orientation="vertical"
        aria-valuemin={handle.from}
        aria-valuemax={handle.to}
        aria-valuenow={value}
        className={styles.handle}
        style={{ left: x(handle.on), top: y(value) }}
        onPointerDown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
        onPointerMove={(event) => isDragging(event) && moveTo(timeAt(yIn(event)))}
        onKeyDown={(event) => {
          const step = Math.max(1, Math.round((handle.to - handle.from) / 20));
          const to = timeAfterKey(event, value, { ...handle, step });
          if (to === undefined) return;
          event.preventDefault();
          moveTo(to);
        }}
      >
        <svg viewBox="-22 -22 44 44" aria-hidden="true">
          <circle r={14} />
          <path data-ways d="M-5 -17l5 -4l5 4M-5 17l5 4l5 -4" />
          <path d={icons[handle.sign]} />
        </svg>
      </div>
    );
  });
}

/** Icon paths, centered on the origin. */
const icons: Readonly<Record<TimeHandle['sign'], string>> = {
  cut: 'M5 -8L-2.6 2.6M-5 -8L2.6 2.6M-4 2.4a2.4 2.4 0 1 0 .01 0M4 2.4a2.4 2.4 0 1 0 .01 0',
  crash: 'M-5 -5L5 5M5 -5L-5 5',
  wake: 'M1 -7A7 7 0 1 0 7 2A6 6 0 0 1 1 -7z',
  start: 'M0 -7V-1M-4.5 -4.5a6.4 6.4 0 1 0 9 0',
  message: 'M-7 -5h14v10h-14zM-7 -5l7 6l7 -6',
  wait: 'M-5 -7h10L-5 7h10z',
  time: 'M0 -7V0L5 3',
};

const yIn = ({ currentTarget, clientY }: PointerEvent): number =>
  clientY - currentTarget.parentElement!.getBoundingClientRect().top;
