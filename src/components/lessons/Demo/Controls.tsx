import { useRef, type PointerEvent } from 'react';
import type { PrecomputedDemoData, DraggableFault } from '../../../figures/demos/demo.ts';
import { fixAsDiff } from '../../../figures/demos/describe-run.ts';
import type { LanesLayout } from '../../../figures/lanes/layout.ts';
import { estimateTextWidthPx } from '../../../figures/text-metrics.ts';
import type { Time } from '../../../sim/index.ts';
import { Button } from '../../ui/Button.tsx';
import { isDragging, timeAfterKey } from '../../ui/slider-input.ts';
import styles from './Demo.module.css';

interface OptionButtonsProps {
  readonly label: string;
  readonly question: string;
  readonly options: readonly { readonly answer: string; readonly on?: string }[];
  readonly chosen?: number | undefined;
  readonly onChoose: (index: number) => void;
  /** Called with the lane of the option that has the pointer or the focus. */
  readonly onPoint?: (lane: string | undefined) => void;
}

/**
 * A question with its options. They're buttons rather than radio buttons, because arrow keys would select an
 * option before a screen reader had announced the rest.
 */
export const OptionButtons = ({
  label,
  question,
  options,
  chosen,
  onChoose,
  onPoint,
}: OptionButtonsProps) => (
  <fieldset className={styles.options}>
    <legend>
      <small>{label}</small> {question}
    </legend>
    {options.map(({ answer, on }, index) => (
      <button
        key={answer}
        type="button"
        className="clean-btn"
        aria-pressed={index === chosen}
        onClick={() => onChoose(index)}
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

interface FaultSliderProps {
  readonly fault: DraggableFault;
  /** The distance from the track down to its marker on a lane, in pixels, if it has one. */
  readonly markerY?: number | undefined;
  readonly layout: Pick<LanesLayout, 'width' | 'xOf' | 'timeAt'>;
  readonly at: Time;
  readonly timeOf: (at: Time) => string;
  /** Whether its label includes the time, because there's no axis to read it from. */
  readonly showsTime?: boolean;
  /** Whether it pulses to attract attention. */
  readonly isPulsing: boolean;
  /** Without it, the handle only marks the time of the fault. */
  readonly onMove: ((at: Time) => void) | undefined;
}

/** The labeled slider above the figure that sets the time of the fault. Its marker on a lane can be dragged too. */
export function FaultSlider({
  fault,
  markerY,
  layout,
  at,
  timeOf,
  showsTime,
  isPulsing,
  onMove,
}: FaultSliderProps) {
  const { from, to, step } = fault;
  const label = showsTime ? `${fault.label} at ${timeOf(at)}` : fault.label;
  const { xOf, width } = layout;
  /** The distance from the handle's center to where the drag started, in pixels. */
  const grabOffset = useRef(0);
  const moveTo = (target: Time) => {
    const next = Math.min(to, Math.max(from, from + Math.round((target - from) / step) * step));
    if (next !== at) onMove?.(next);
  };
  const pointerX = ({ currentTarget, clientX }: PointerEvent) =>
    clientX - currentTarget.parentElement!.getBoundingClientRect().left;
  const percent = (pixels: number) => `${(100 * pixels) / width}%`;
  // Near an edge, the label shifts so that it stays inside the frame.
  const half = estimateTextWidthPx(label, 13) / 2 + 28;
  const shift = Math.max(half, Math.min(width - half, xOf(at))) - xOf(at);
  if (!onMove)
    return (
      <div className={styles.handle} style={{ left: percent(xOf(at)) }}>
        <span style={{ marginLeft: shift }}>{label}</span>
      </div>
    );
  return (
    <>
      <div
        className={styles.range}
        style={{ left: percent(xOf(from)), width: percent(xOf(to) - xOf(from)) }}
      />
      <div
        role="slider"
        tabIndex={0}
        aria-label={fault.label}
        aria-orientation="horizontal"
        aria-valuemin={from}
        aria-valuemax={to}
        aria-valuenow={at}
        aria-valuetext={timeOf(at)}
        className={styles.handle}
        data-calls={isPulsing || undefined}
        style={{ left: percent(xOf(at)) }}
        onPointerDown={(event) => {
          grabOffset.current = pointerX(event) - xOf(at);
          event.currentTarget.setPointerCapture(event.pointerId);
        }}
        onPointerMove={(event) =>
          isDragging(event) && moveTo(layout.timeAt(pointerX(event) - grabOffset.current))
        }
        onKeyDown={(event) => {
          const target = timeAfterKey(event, at, fault);
          if (target === undefined) return;
          event.preventDefault();
          moveTo(target);
        }}
      >
        <span style={{ marginLeft: shift }}>{label}</span>
        {markerY !== undefined && <i style={{ marginTop: markerY }} />}
      </div>
    </>
  );
}

interface DemoCodeProps {
  readonly precomputed: PrecomputedDemoData;
  readonly isFixed: boolean;
  /** Applies or removes the fix. Without it, there is no button. */
  readonly onToggleFix?: () => void;
}

/** The code that the demo runs. Once the fix is applied, it's shown as a diff. */
export const DemoCode = ({ precomputed, isFixed, onToggleFix }: DemoCodeProps) => (
  <div className={styles.fix}>
    {onToggleFix && (
      <Button variant={isFixed ? 'plain' : 'primary'} onClick={onToggleFix}>
        {isFixed ? 'Remove the fix' : 'Apply the fix'}
      </Button>
    )}
    <p className={styles.codeLabel}>{isFixed ? 'Code with the fix' : 'Code without the fix'}</p>
    <pre className={styles.code}>
      {fixAsDiff(precomputed).map(({ text, change }, index) => {
        if (!isFixed) return change !== 'ins' && <code key={index}>{text}</code>;
        const Line = change ?? 'code';
        return <Line key={index}>{text}</Line>;
      })}
    </pre>
  </div>
);
