import { useLayoutEffect, useRef, type KeyboardEvent, type PointerEvent } from 'react';
import { useReducedMotion } from '../../figures/inspector/useReducedMotion.ts';
import { useElementWidth } from '../../ui/useElementWidth.ts';
import styles from './PassFailGrid.module.css';

interface PassFailGridProps {
  /** For each run, 1 if it violates the guarantee. */
  readonly failures: Uint8Array;
  /** The grid's accessible name. */
  readonly label: string;
  /** The indexes of the reader's own runs, which are outlined. */
  readonly outlined?: readonly number[];
  /** In pixels. */
  readonly maxHeight: number;
  /** Whether the squares appear one after another. */
  readonly appearsGradually?: boolean;
  /**
   * Reports how many squares are shown, and how many of them fail, on every frame. `isDone` is true on the
   * last.
   */
  readonly onProgress?: (shown: number, red: number, isDone: boolean) => void;
  /** Lets the reader select a run, by its index. */
  readonly onPick?: (index: number) => void;
  /** The selected run. */
  readonly picked?: number | undefined;
  /** How long new results take to replace the old ones, in milliseconds. */
  readonly transitionMs?: number;
}

/** A canvas with one square per run, red if it fails. New results replace the old ones from left to right. */
export function PassFailGrid(props: PassFailGridProps) {
  const {
    failures,
    label,
    outlined = [],
    maxHeight,
    appearsGradually = false,
    onProgress,
    onPick,
    picked,
    transitionMs = 1_200,
  } = props;
  const canvas = useRef<HTMLCanvasElement>(null);
  const container = useRef<HTMLDivElement>(null);
  const width = useElementWidth(container) ?? 0;
  const prefersReducedMotion = useReducedMotion();
  const before = useRef(failures);
  const hasAppeared = useRef(!appearsGradually);
  const grid = gridFor(failures.length, width, maxHeight);
  const show = useRef(onProgress);
  show.current = onProgress;

  useLayoutEffect(() => {
    if (width === 0) return;
    const old = before.current;
    const isAppearing = !hasAppeared.current;
    const ms = prefersReducedMotion ? 0 : isAppearing ? 1_500 : old === failures ? 0 : transitionMs;
    const circled = picked === undefined ? outlined : [...outlined, picked];
    const draw = (progress: number) => {
      const shown = isAppearing ? Math.ceil(failures.length * progress) : failures.length;
      const red = paint(canvas.current!, {
        old,
        failures,
        circled,
        grid,
        shown,
        progress: isAppearing ? 1 : progress,
      });
      show.current?.(shown, red, progress === 1);
    };
    const stop = animate(ms, draw);
    const theme = new MutationObserver(() => draw(1));
    theme.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      stop();
      theme.disconnect();
      before.current = failures;
      hasAppeared.current = true;
    };
  }, [failures, width, maxHeight, prefersReducedMotion, outlined.join(), picked]); // oxlint-disable-line react-hooks/exhaustive-deps

  const pick = (index: number) => {
    if (!onPick || index < 0 || index >= failures.length) return;
    onPick(index);
  };
  const pickAt = ({ nativeEvent: { offsetX, offsetY } }: PointerEvent) =>
    pick(
      Math.floor(offsetY / grid.cell) * grid.columns +
        Math.min(grid.columns - 1, Math.floor(offsetX / grid.cell)),
    );
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: grid.columns, ArrowUp: -grid.columns }[event.key];
    if (step === undefined) return;
    event.preventDefault();
    pick(picked === undefined ? 0 : picked + step);
  };
  const slider = onPick && {
    role: 'slider',
    tabIndex: 0,
    'aria-valuemin': 1,
    'aria-valuemax': failures.length,
    'aria-valuenow': (picked ?? 0) + 1,
    'aria-valuetext':
      picked === undefined
        ? 'No run selected'
        : `Run ${picked + 1}, which ${failures[picked] ? 'fails' : 'passes'}`,
    onPointerDown: pickAt,
    onPointerMove: (event: PointerEvent) =>
      event.pointerType === 'mouse' && event.buttons > 0 && pickAt(event),
    onKeyDown,
  };
  return (
    <div ref={container} className={styles.place} style={{ height: width === 0 ? maxHeight : grid.height }}>
      <canvas ref={canvas} role="img" aria-label={label} {...slider} data-picks={onPick && ''} />
    </div>
  );
}

interface Grid {
  /** The side of a square with its gap, in pixels. */
  readonly cell: number;
  readonly columns: number;
  readonly height: number;
}

/** The largest squares that fit. */
function gridFor(count: number, width: number, maxHeight: number): Grid {
  const gridOf = (cell: number): Grid => {
    const columns = Math.max(1, Math.floor(width / cell));
    return { cell, columns, height: Math.ceil(count / columns) * cell };
  };
  for (let cell = 34; cell > 2; cell--) if (gridOf(cell).height <= maxHeight) return gridOf(cell);
  return gridOf(2);
}

interface PaintOptions {
  readonly old: Uint8Array;
  readonly failures: Uint8Array;
  readonly circled: readonly number[];
  readonly grid: Grid;
  readonly shown: number;
  /** The progress of the transition to the new results, from 0 to 1. */
  readonly progress: number;
}

/** @returns how many squares are red */
function paint(
  canvas: HTMLCanvasElement,
  { old, failures, circled, grid, shown, progress }: PaintOptions,
): number {
  const { cell, columns, height } = grid;
  const scale = Math.min(3, devicePixelRatio || 1);
  const context = canvas.getContext('2d')!;
  const style = getComputedStyle(document.documentElement);
  const gap = cell > 5 ? Math.max(1, cell * 0.14) : cell > 2 ? 0.7 : 0;
  canvas.width = columns * cell * scale;
  canvas.height = height * scale;
  canvas.style.width = `${columns * cell}px`;
  context.scale(scale, scale);
  const valueAt = (run: number) => (run % columns < progress * (columns + 1) ? failures[run] : old[run]);
  let red = 0;
  for (const [value, name] of ['--ls-square', '--ls-fault'].entries()) {
    context.fillStyle = style.getPropertyValue(name);
    context.beginPath();
    for (let run = 0; run < shown; run++) {
      if (valueAt(run) !== value) continue;
      red += value;
      context.rect((run % columns) * cell, Math.floor(run / columns) * cell, cell - gap, cell - gap);
    }
    context.fill();
  }
  context.strokeStyle = style.getPropertyValue('--ls-ink');
  context.lineWidth = 2;
  for (const run of circled) {
    const side = Math.max(cell, 11);
    const middle = (at: number) => at * cell + (cell - gap) / 2 - side / 2;
    if (run < shown)
      context.strokeRect(
        Math.max(1, middle(run % columns)),
        Math.max(1, middle(Math.floor(run / columns))),
        side,
        side,
      );
  }
  return red;
}

/**
 * Calls `draw` on every frame with an eased progress from 0 to 1. @returns a function that cancels the
 * animation
 */
function animate(ms: number, draw: (progress: number) => void): () => void {
  const from = performance.now();
  let frame = 0;
  const tick = () => {
    const progress = ms === 0 ? 1 : Math.min(1, (performance.now() - from) / ms);
    draw(progress * progress * (3 - 2 * progress));
    if (progress < 1) frame = requestAnimationFrame(tick);
  };
  tick();
  return () => cancelAnimationFrame(frame);
}
