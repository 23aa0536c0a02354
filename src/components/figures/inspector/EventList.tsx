import { memo, useLayoutEffect, useRef, useState } from 'react';
import { sentenceOf } from '../../../figures/describe-event.ts';
import { latestStep, type IndexedTrace, type Step } from '../../../figures/trace-index.ts';
import { Button, ButtonRow } from '../../ui/Button.tsx';
import styles from './panels.module.css';

interface EventListProps {
  readonly frames: IndexedTrace;
  /** The number of events that have happened. */
  readonly event: number;
  /** The event that the reader has selected. */
  readonly selected: number | null;
  readonly onSelect: (event: number) => void;
}

const page = 30;

/**
 * Every event of a run in a sentence, step by step and a page at a time. It shows the page of the latest step until
 * the reader turns to another. It is memoised because a playing run renders more often than events happen.
 */
export const EventList = memo(function EventList({ frames, event, selected, onSelect }: EventListProps) {
  const { steps, trace } = frames;
  const latest = latestStep(steps, event);
  const home = Math.floor(Math.max(0, latest) / page);
  const [turned, setTurned] = useState<{ readonly from: number; readonly to: number }>();
  const shown = turned?.from === home ? turned.to : home;
  const last = Math.max(0, Math.ceil(steps.length / page) - 1);
  const turn = (to: number) => setTurned({ from: home, to });
  const first = shown * page;
  const shownSteps = steps.slice(first, first + page);
  const current = useRef<HTMLLIElement>(null);
  useLayoutEffect(() => keepInSight(current.current), [latest, shown]);
  return (
    <div className={styles.words}>
      <p className={styles.range} role="status">
        Steps {steps.length === 0 ? 0 : first + 1} to {first + shownSteps.length} of {steps.length}
      </p>
      <ol start={first + 1}>
        {shownSteps.map((step, index) => (
          <li
            key={step.start}
            ref={first + index === latest ? current : undefined}
            aria-current={first + index === latest ? 'step' : undefined}
          >
            <StepInWords
              {...{ frames, step, onSelect }}
              selected={selected !== null && step.start <= selected && selected < step.end ? selected : null}
            />
          </li>
        ))}
      </ol>
      {shown === last && trace.omitted > 0 && (
        <p>And {trace.omitted} more events, which were not recorded.</p>
      )}
      <ButtonRow className={styles.turn}>
        <Button aria-disabled={shown === 0} onClick={() => shown > 0 && turn(shown - 1)}>
          Earlier
        </Button>
        <Button aria-disabled={shown === last} onClick={() => shown < last && turn(shown + 1)}>
          Later
        </Button>
      </ButtonRow>
    </div>
  );
});

type StepProps = Pick<EventListProps, 'frames' | 'selected' | 'onSelect'> & { readonly step: Step };

/** How many events of a step are told. A program can send thousands of messages at once. */
const most = 50;

/** Memoised, because the sentences take most of the time. */
const StepInWords = memo(function StepInWords({ frames, step, selected, onSelect }: StepProps) {
  const { at, start, end } = step;
  const told = Math.min(most, end - start);
  return (
    <>
      <span className={styles.time}>{at} ms</span>
      <span>
        {Array.from({ length: told }, (_, nth) => start + nth).map((event) => (
          <button key={event} type="button" aria-pressed={event === selected} onClick={() => onSelect(event)}>
            {sentenceOf(frames, event)}
          </button>
        ))}
        {told < end - start && `And ${end - start - told} more events at the same time.`}
      </span>
    </>
  );
});

/** Scrolls only the list's own panel, not the page. */
export function keepInSight(item: Element | null): void {
  const panel = item?.closest('[tabindex="0"]');
  if (!item || !panel) return;
  const [inner, outer] = [item.getBoundingClientRect(), panel.getBoundingClientRect()];
  if (inner.top < outer.top) panel.scrollTop += inner.top - outer.top - 8;
  if (inner.bottom > outer.bottom) panel.scrollTop += inner.bottom - outer.bottom + 8;
}
