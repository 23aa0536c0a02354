import { useRef, type KeyboardEvent, type PointerEvent } from 'react';
import type { Precomputed, DraggableFault } from '../../../demos/demo.ts';
import { diffOf } from '../../../demos/describe.ts';
import type { Places } from '../../../figures/lanes/layout.ts';
import { widthOf } from '../../../figures/timeline/text-metrics.ts';
import type { Time } from '../../../sim/index.ts';
import { Button } from '../../ui/Button.tsx';
import styles from './Demo.module.css';

interface OptionsProps {
  readonly label: string;
  readonly question: string;
  readonly options: readonly { readonly answer: string; readonly on?: string }[];
  readonly chosen?: number | undefined;
  readonly onChoose: (nth: number) => void;
  /** Called with the lane of the option that has the pointer or the focus. */
  readonly onPoint?: (lane: string | undefined) => void;
}

/** A question with its options. They're buttons, because the arrow keys would select a radio button before the reader had heard the others. */
export const Options = ({ label, question, options, chosen, onChoose, onPoint }: OptionsProps) => (
  <fieldset className={styles.options}>
    <legend>
      <small>{label}</small> {question}
    </legend>
    {options.map(({ answer, on }, nth) => (
      <button
        key={answer}
        type="button"
        aria-pressed={nth === chosen}
        onClick={() => onChoose(nth)}
        onPointerEnter={() => onPoint?.(on)}
        onPointerLeave={() => onPoint?.(undefined)}
        onFocus={() => onPoint?.(on)}
        onBlur={() => onPoint?.(undefined)}
      >
        {answer}
      </button>
    ))}
  </fieldset>
);

interface HandleProps {
  readonly move: DraggableFault;
  /** The index of its lane. */
  readonly lane: number;
  readonly places: Places;
  readonly at: Time;
  readonly timeOf: (at: Time) => string;
  /** Whether it pulses to attract attention. */
  readonly calls: boolean;
  readonly onMove: (at: Time) => void;
}

/** The labeled slider above the lanes that sets the time of the fault. Its marker on the lane can be dragged too. */
export function Handle({ move, lane, places, at, timeOf, calls, onMove }: HandleProps) {
  const { from, to, step, label } = move;
  const { along, width } = places;
  /** How far from the handle's center the pointer took hold of it, in pixels. */
  const grip = useRef(0);
  const go = (wanted: Time) => {
    const next = Math.min(to, Math.max(from, from + Math.round((wanted - from) / step) * step));
    if (next !== at) onMove(next);
  };
  const xOf = ({ currentTarget, clientX }: PointerEvent) =>
    clientX - currentTarget.parentElement!.getBoundingClientRect().left;
  const percent = (pixels: number) => `${(100 * pixels) / width}%`;
  // Near an edge, the label shifts so that it stays inside the frame.
  const half = widthOf(label, 13) / 2 + 28;
  const shift = Math.max(half, Math.min(width - half, along(at))) - along(at);
  return (
    <>
      <div
        className={styles.range}
        style={{ left: percent(along(from)), width: percent(along(to) - along(from)) }}
      />
      <div
        role="slider"
        tabIndex={0}
        aria-label={label}
        aria-orientation="horizontal"
        aria-valuemin={from}
        aria-valuemax={to}
        aria-valuenow={at}
        aria-valuetext={timeOf(at)}
        className={styles.handle}
        data-calls={calls || undefined}
        style={{ left: percent(along(at)) }}
        onPointerDown={(event) => {
          grip.current = xOf(event) - along(at);
          event.currentTarget.setPointerCapture(event.pointerId);
        }}
        onPointerMove={(event) => isHeld(event) && go(places.timeAt(xOf(event) - grip.current))}
        onKeyDown={(event) => {
          const wanted = keyed(event, at, move);
          if (wanted === undefined) return;
          event.preventDefault();
          go(wanted);
        }}
      >
        <span style={{ marginLeft: shift }}>{label}</span>
        <i style={{ marginTop: places.lanes[lane]?.y }} />
      </div>
    </>
  );
}

/** A move that the page replays (workbook/page/first-press.ts) has no pointer any more. */
const isHeld = ({ currentTarget, pointerId, isTrusted }: PointerEvent) =>
  !isTrusted || currentTarget.hasPointerCapture(pointerId);

function keyed({ key }: KeyboardEvent, at: Time, { from, to, step }: DraggableFault): Time | undefined {
  const by = { ArrowRight: step, ArrowDown: step, ArrowLeft: -step, ArrowUp: -step }[key];
  return by === undefined ? { Home: from, End: to }[key] : at + by;
}

interface CodeProps {
  readonly made: Precomputed;
  readonly hasLine: boolean;
  /** Applies or removes the fix. Without it, there is no button. */
  readonly onLine?: () => void;
}

/** The code that the demo runs. Once the fix is applied, it's shown as a diff. */
export const Code = ({ made, hasLine, onLine }: CodeProps) => (
  <div className={styles.fix}>
    {onLine && (
      <Button look={hasLine ? 'plain' : 'primary'} onClick={onLine}>
        {hasLine ? 'Remove the fix' : 'Apply the fix'}
      </Button>
    )}
    <p className={styles.codeLabel}>{hasLine ? 'Code with the fix' : 'Code without the fix'}</p>
    <pre className={styles.code}>
      {diffOf(made).map(({ text, change }, nth) => {
        if (!hasLine) return change !== 'ins' && <code key={nth}>{text}</code>;
        const Line = change ?? 'code';
        return <Line key={nth}>{text}</Line>;
      })}
    </pre>
  </div>
);
