import { useLayoutEffect, useRef, type KeyboardEvent, type PointerEvent } from 'react';
import { useReducedMotion } from '../../figures/inspector/useReducedMotion.ts';
import { useSize } from '../../figures/inspector/useSize.ts';
import styles from './Squares.module.css';

interface SquaresProps {
  /** For each run, 1 if it violates the guarantee. */
  readonly field: Uint8Array;
  /** What can be seen, in a sentence. */
  readonly label: string;
  /** The numbers of the reader's own runs, which are outlined. */
  readonly own?: readonly number[];
  /** The greatest height, in pixels. */
  readonly most: number;
  /** Whether the squares appear one after another. */
  readonly isCounted?: boolean;
  /** How many are shown, and how many of them are red. Called while they change, and once with `true` at the end. */
  readonly onShow?: (shown: number, red: number, isDone: boolean) => void;
  /** Lets the reader select a run, by its number. */
  readonly onPick?: (number: number) => void;
  /** The selected run. */
  readonly picked?: number | undefined;
  /** How long new answers take to replace the old ones, in milliseconds. */
  readonly wave?: number;
}

/** One square per run. When the field changes, the new results replace the old ones from left to right. */
export function Squares(props: SquaresProps) {
  const { field, label, own = [], most, isCounted = false, onShow, onPick, picked, wave = 1_200 } = props;
  const canvas = useRef<HTMLCanvasElement>(null);
  const place = useRef<HTMLDivElement>(null);
  const width = useSize(place)?.width ?? 0;
  const isStill = useReducedMotion();
  const before = useRef(field);
  const wasCounted = useRef(!isCounted);
  const grid = gridFor(field.length, width, most);
  const show = useRef(onShow);
  show.current = onShow;

  useLayoutEffect(() => {
    if (width === 0) return;
    const old = before.current;
    const counts = !wasCounted.current;
    const ms = isStill ? 0 : counts ? 1_500 : old === field ? 0 : wave;
    const rings = picked === undefined ? own : [...own, picked];
    const draw = (part: number) => {
      const shown = counts ? Math.ceil(field.length * part) : field.length;
      const red = paint(canvas.current!, { old, field, rings, grid, shown, wave: counts ? 1 : part });
      show.current?.(shown, red, part === 1);
    };
    const stop = animate(ms, draw);
    const theme = new MutationObserver(() => draw(1));
    theme.observe(document.documentElement, { attributeFilter: ['data-theme'] });
    return () => {
      stop();
      theme.disconnect();
      before.current = field;
      wasCounted.current = true;
    };
  }, [field, width, most, isStill, own.join(), picked]); // oxlint-disable-line react-hooks/exhaustive-deps

  const pick = (number: number) => {
    if (!onPick || number < 0 || number >= field.length) return;
    onPick(number);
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
    'aria-valuemax': field.length,
    'aria-valuenow': (picked ?? 0) + 1,
    'aria-valuetext':
      picked === undefined
        ? 'No run selected'
        : `Run ${picked + 1}, which ${field[picked] ? 'fails' : 'passes'}`,
    onPointerDown: pickAt,
    onPointerMove: (event: PointerEvent) =>
      event.pointerType === 'mouse' && event.buttons > 0 && pickAt(event),
    onKeyDown,
  };
  return (
    <div ref={place} className={styles.place} style={{ height: width === 0 ? most : grid.height }}>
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
function gridFor(count: number, width: number, most: number): Grid {
  const gridOf = (cell: number): Grid => {
    const columns = Math.max(1, Math.floor(width / cell));
    return { cell, columns, height: Math.ceil(count / columns) * cell };
  };
  for (let cell = 34; cell > 2; cell--) if (gridOf(cell).height <= most) return gridOf(cell);
  return gridOf(2);
}

interface Painting {
  readonly old: Uint8Array;
  readonly field: Uint8Array;
  readonly rings: readonly number[];
  readonly grid: Grid;
  readonly shown: number;
  /** How far the new answers have come, from 0 to 1. */
  readonly wave: number;
}

/** @returns how many squares are red */
function paint(canvas: HTMLCanvasElement, { old, field, rings, grid, shown, wave }: Painting): number {
  const { cell, columns, height } = grid;
  const scale = Math.min(3, devicePixelRatio || 1);
  const context = canvas.getContext('2d')!;
  const colour = getComputedStyle(document.documentElement);
  const gap = cell > 5 ? Math.max(1, cell * 0.14) : cell > 2 ? 0.7 : 0;
  canvas.width = columns * cell * scale;
  canvas.height = height * scale;
  canvas.style.width = `${columns * cell}px`;
  context.scale(scale, scale);
  const valueAt = (game: number) => (game % columns < wave * (columns + 1) ? field[game] : old[game]);
  let red = 0;
  for (const [value, name] of ['--ls-square', '--ls-fault'].entries()) {
    context.fillStyle = colour.getPropertyValue(name);
    context.beginPath();
    for (let game = 0; game < shown; game++) {
      if (valueAt(game) !== value) continue;
      red += value;
      context.rect((game % columns) * cell, Math.floor(game / columns) * cell, cell - gap, cell - gap);
    }
    context.fill();
  }
  context.strokeStyle = colour.getPropertyValue('--ls-ink');
  context.lineWidth = 2;
  for (const game of rings) {
    const side = Math.max(cell, 11);
    const middle = (at: number) => at * cell + (cell - gap) / 2 - side / 2;
    if (game < shown)
      context.strokeRect(
        Math.max(1, middle(game % columns)),
        Math.max(1, middle(Math.floor(game / columns))),
        side,
        side,
      );
  }
  return red;
}

/** Calls `draw` with a part that grows from 0 to 1. @returns a function that stops it */
function animate(ms: number, draw: (part: number) => void): () => void {
  const from = performance.now();
  let frame = 0;
  const tick = () => {
    const part = ms === 0 ? 1 : Math.min(1, (performance.now() - from) / ms);
    draw(part * part * (3 - 2 * part));
    if (part < 1) frame = requestAnimationFrame(tick);
  };
  tick();
  return () => cancelAnimationFrame(frame);
}
