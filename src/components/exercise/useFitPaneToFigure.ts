import { useEffect, useRef } from 'react';

/** A compact timeline, or the table of a failed call. The full list of events is meant to scroll. */
const figures = '[data-low]:not([data-down]), table';

/**
 * Sets `--result-needed` on the exercise page's grid to the height at which the result pane shows its whole figure.
 * The value only grows, so the pane doesn't jump back and forth while the learner types.
 *
 * @returns a ref for the element that wraps the content of the pane's scrolling part
 */
export function useFitPaneToFigure() {
  const content = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const wrapper = content.current!;
    const scroller = wrapper.parentElement!;
    const pane = wrapper.closest('section')!;
    let needed = 0;
    let frame = 0;
    const measure = () => {
      const heights = [...wrapper.querySelectorAll<HTMLElement>(figures)].map((each) => each.offsetHeight);
      // In one column, headlines wrap more and the variable isn't used.
      if (heights.length === 0 || matchMedia('(max-width: 1023px)').matches) return;
      needed = Math.max(needed, pane.offsetHeight - scroller.clientHeight + Math.max(...heights) + 2);
      pane.closest('main')?.style.setProperty('--result-needed', `${needed}px`);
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
  }, []);
  return content;
}
