import { useEffect, useRef, type RefObject } from 'react';
import styles from './ErrorLineConnector.module.css';

interface ErrorLineConnectorProps {
  /** The element that contains both columns. */
  readonly columns: RefObject<HTMLElement | null>;
  /** The 1-based line that caused the failure. */
  readonly line: number | undefined;
}

/** Draws a connector from the failure's headline to its line in the editor, while both are visible. */
export function ErrorLineConnector({ columns, line }: ErrorLineConnectorProps) {
  const path = useRef<SVGPathElement>(null);
  useEffect(() => {
    const area = columns.current;
    if (!area || line === undefined) return;
    let frame = 0;
    const draw = () => path.current?.setAttribute('d', connectorPath(area));
    const scheduleDraw = () => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(draw);
    };
    scheduleDraw();
    const watcher = new MutationObserver(scheduleDraw);
    watcher.observe(area, { subtree: true, childList: true, attributeFilter: ['class'] });
    addEventListener('scroll', scheduleDraw, { capture: true, passive: true });
    // The result pane changes size with the window and with either splitter.
    const resized = new ResizeObserver(scheduleDraw);
    resized.observe(area.querySelector('[data-column-start]') ?? area);
    addEventListener('resize', scheduleDraw);
    return () => {
      cancelAnimationFrame(frame);
      watcher.disconnect();
      resized.disconnect();
      removeEventListener('scroll', scheduleDraw, { capture: true });
      removeEventListener('resize', scheduleDraw);
    };
  }, [columns, line]);
  return (
    <svg className={styles.wire} aria-hidden="true">
      {line !== undefined && <path ref={path} />}
    </svg>
  );
}

/** Returns the SVG path data, or an empty string unless both ends are visible. */
function connectorPath(area: HTMLElement): string {
  const [title, line] = ['[data-headline]', '.cm-blamedLine'].map((each) => area.querySelector(each));
  const code = line?.closest('.cm-scroller')?.getBoundingClientRect();
  if (!title || !line || !code) return '';
  const { top, left } = area.getBoundingClientRect();
  const [from, to] = [title, line].map((each) => each.getBoundingClientRect());
  const end = to!.top + Math.min(to!.height, 22) / 2;
  const panel = title.closest('section')!.getBoundingClientRect();
  if (end < code.top || end > code.bottom || panel.right > code.left + 2) return '';
  const [begin, turn, last] = [from!.right + 10, panel.right - 12, code.left + 2].map((x) =>
    Math.round(x - left),
  );
  const [high, low] = [from!.top + 12, end].map((y) => Math.round(y - top));
  const bend = Math.min(6, Math.abs(low! - high!) / 2) * Math.sign(low! - high!);
  const round = Math.abs(bend);
  return `M${Math.min(begin!, turn! - 8)} ${high}H${turn! - round}q${round} 0 ${round} ${bend}V${low! - bend}q0 ${bend} ${round} ${bend}H${last}`;
}
