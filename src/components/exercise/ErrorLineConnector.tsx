import { useEffect, useRef, type RefObject } from 'react';
import styles from './ErrorLineConnector.module.css';

interface WireProps {
  /** What contains both columns. */
  readonly columns: RefObject<HTMLElement | null>;
  /** The line to blame. */
  readonly line: number | undefined;
}

/** A line from the headline to the line of code that it is about, while both are in view. */
export function Wire({ columns, line }: WireProps) {
  const path = useRef<SVGPathElement>(null);
  useEffect(() => {
    const area = columns.current;
    if (!area || line === undefined) return;
    let frame = 0;
    const draw = () => path.current?.setAttribute('d', wireIn(area));
    const soon = () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(draw);
    };
    soon();
    const watcher = new MutationObserver(soon);
    watcher.observe(area, { subtree: true, childList: true, attributeFilter: ['class'] });
    addEventListener('scroll', soon, { capture: true, passive: true });
    // The result pane changes size with the window and with either splitter.
    const resized = new ResizeObserver(soon);
    resized.observe(area.querySelector('[data-column-start]') ?? area);
    addEventListener('resize', soon);
    return () => {
      cancelAnimationFrame(frame);
      watcher.disconnect();
      resized.disconnect();
      removeEventListener('scroll', soon, { capture: true });
      removeEventListener('resize', soon);
    };
  }, [columns, line]);
  return (
    <svg className={styles.wire} aria-hidden="true">
      {line !== undefined && <path ref={path} />}
    </svg>
  );
}

/** The path, or an empty one unless both ends are in view. */
function wireIn(area: HTMLElement): string {
  const [title, line] = ['[data-headline]', '.cm-blamedLine'].map((each) => area.querySelector(each));
  const code = line?.closest('.cm-scroller')?.getBoundingClientRect();
  if (!title || !line || !code) return '';
  const { top, left } = area.getBoundingClientRect();
  const [from, to] = [title, line].map((each) => each.getBoundingClientRect());
  const end = to!.top + Math.min(to!.height, 22) / 2;
  const stage = title.closest('section')!.getBoundingClientRect();
  if (end < code.top || end > code.bottom || stage.right > code.left + 2) return '';
  const [begin, turn, last] = [from!.right + 10, stage.right - 12, code.left + 2].map((x) =>
    Math.round(x - left),
  );
  const [high, low] = [from!.top + 12, end].map((y) => Math.round(y - top));
  const bend = Math.min(6, Math.abs(low! - high!) / 2) * Math.sign(low! - high!);
  const round = Math.abs(bend);
  return `M${Math.min(begin!, turn! - 8)} ${high}H${turn! - round}q${round} 0 ${round} ${bend}V${low! - bend}q0 ${bend} ${round} ${bend}H${last}`;
}
