import {
  useCallback,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type PointerEvent,
} from 'react';
import clsx from 'clsx';
import { progressReader } from '../../features/progress/read-progress.ts';
import styles from './Splitter.module.css';

/** Limits of a pane's size, and the step of an arrow key, in percent of the grid. */
const [min, max, step] = [20, 80, 5];
const clamp = (percent: number) => Math.min(max, Math.max(min, percent));

const axes = {
  vertical: { extent: 'offsetWidth', position: 'clientX', grow: 'ArrowLeft', shrink: 'ArrowRight' },
  horizontal: { extent: 'offsetHeight', position: 'clientY', grow: 'ArrowUp', shrink: 'ArrowDown' },
} as const;

interface SplitterProps {
  readonly label: string;
  /** The direction of the dividing line. */
  readonly orientation: keyof typeof axes;
  /** The ID of the pane that it resizes, which is to its right or below it. */
  readonly pane: string;
  /** The CSS variable that receives the pane's size, as a percentage. It's set on the splitter's parent. */
  readonly variable: `--${string}`;
  /** The name under which the size is stored. */
  readonly setting: string;
  readonly className: string | undefined;
}

/**
 * A draggable divider in a CSS grid (https://www.w3.org/WAI/ARIA/apg/patterns/windowsplitter/).
 *
 * It only sets a variable, so the style sheet still decides the default size and the layout at each breakpoint.
 * Panel libraries need nested flex containers, which can't be rearranged by media queries.
 */
export function Splitter({ label, orientation, pane, variable, setting, className }: SplitterProps) {
  const { extent, position, grow, shrink } = axes[orientation];
  const handle = useRef<HTMLDivElement>(null);
  const drag = useRef<{ readonly from: number; readonly size: number }>(undefined);
  const [size, setSize] = useState(50);

  const inPercent = useCallback(
    (pixels: number) => (100 * pixels) / (handle.current?.parentElement?.[extent] || 1),
    [extent],
  );
  const measure = useCallback(
    () => inPercent(document.getElementById(pane)?.[extent] ?? 0),
    [inPercent, pane, extent],
  );
  const apply = useCallback(
    (percent: number | undefined) =>
      handle.current!.parentElement!.style.setProperty(
        variable,
        percent === undefined ? '' : `${clamp(percent)}%`,
      ),
    [variable],
  );
  useLayoutEffect(() => void apply(progressReader().readPaneSize(setting)), [apply, setting]);
  useEffect(() => {
    const element = document.getElementById(pane);
    if (!element) return;
    const observer = new ResizeObserver(() => setSize(Math.round(clamp(measure()))));
    observer.observe(element);
    return () => observer.disconnect();
  }, [pane, measure]);

  /** @param percent undefined restores the default */
  function resize(percent: number | undefined) {
    apply(percent);
    progressReader().savePaneSize(setting, percent === undefined ? undefined : clamp(percent));
  }

  function onKeyDown(event: KeyboardEvent) {
    if (event.altKey || event.ctrlKey || event.metaKey) return;
    const now = measure();
    const sizes = { [grow]: now + step, [shrink]: now - step, Home: min, End: max, Enter: undefined };
    if (!Object.hasOwn(sizes, event.key)) return;
    event.preventDefault();
    resize(sizes[event.key]);
  }

  function onPointerDown(event: PointerEvent) {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    drag.current = { from: event[position], size: measure() };
  }

  return (
    // A focusable separator is a widget in ARIA, but the linter treats every separator as static.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <div
      ref={handle}
      className={clsx(styles.splitter, className)}
      role="separator"
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={0}
      title="Drag or use the arrow keys to resize. Double-click or press Enter to reset."
      aria-label={label}
      aria-orientation={orientation}
      aria-controls={pane}
      aria-valuemin={min}
      aria-valuemax={max}
      aria-valuenow={size}
      onKeyDown={onKeyDown}
      onPointerDown={onPointerDown}
      onPointerMove={(event) =>
        drag.current && resize(drag.current.size + inPercent(drag.current.from - event[position]))
      }
      onLostPointerCapture={() => (drag.current = undefined)}
      onDoubleClick={() => resize(undefined)}
    />
  );
}
