import { useEffect, useRef } from 'react';

/** The parts of a failure's explanation. One that isn't worth the editor's room has the value `two-columns`. */
const texts = '[data-fit]';

/**
 * Sets `--result-needed` on the exercise page's grid to the height at which the result pane needn't scroll. The value
 * only grows, so the pane doesn't jump back and forth while the learner types.
 *
 * @param resetKey when it changes, the pane can shrink again
 * @param isChecked false while the learner may be typing
 * @returns a ref for the element that wraps the content of the pane's scrolling part
 */
export function useFitPaneToContent(resetKey: unknown, isChecked: boolean) {
  const content = useRef<HTMLDivElement>(null);
  const needed = useRef(0);
  useEffect(() => void (needed.current = 0), [resetKey]);
  useEffect(() => {
    const wrapper = content.current!;
    const scroller = wrapper.parentElement!;
    const pane = wrapper.closest('section')!;
    let width = pane.offsetWidth;
    let frame = 0;
    const measure = () => {
      if (pane.offsetWidth !== width) [needed.current, width] = [0, pane.offsetWidth];
      // An open run has the whole column, and closing it must restore the pane's height.
      if (wrapper.querySelector('[data-run-open]')) return;
      // In one column, the pane takes its room from the editor, so it doesn't change during typing.
      const isOneColumn = matchMedia('(max-width: 1023px)').matches;
      if (isOneColumn && !isChecked && document.activeElement?.closest('[role="textbox"]')) return;
      const { top } = wrapper.getBoundingClientRect();
      for (const part of wrapper.querySelectorAll<HTMLElement>(texts)) {
        if (isOneColumn && part.dataset['fit'] === 'two-columns') continue;
        const { bottom, height } = part.getBoundingClientRect();
        if (height > 0)
          needed.current = Math.max(
            needed.current,
            pane.scrollHeight - scroller.clientHeight + Math.ceil(bottom - top) + 3,
          );
      }
      const { scrollTop, clientHeight } = scroller;
      if (needed.current > 0)
        pane.closest('main')?.style.setProperty('--result-needed', `${needed.current}px`);
      else pane.closest('main')?.style.removeProperty('--result-needed');
      // A hint scrolls into view before the pane grows. The new room is for the failure above it.
      const growth = scroller.clientHeight - clientHeight;
      if (growth > 0) scroller.scrollTop = scrollTop - growth;
    };
    // Resizing inside the observer's own callback would report a ResizeObserver loop.
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame);
      frame = requestAnimationFrame(measure);
    });
    observer.observe(wrapper);
    observer.observe(scroller);
    return () => {
      observer.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [resetKey, isChecked]);
  return content;
}
