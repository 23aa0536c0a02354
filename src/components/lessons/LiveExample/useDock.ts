import { useEffect, useRef } from 'react';
import { linesCoveredBy } from '../../editor/code/StaticCode.tsx';

/** The least height with room for both code and output, as in LiveExample.module.css. */
const minWindowHeightPx = 320;
/** How far the "On this page" button reaches up from the bottom of the window. */
const tocButtonPx = 60;

/**
 * Gives the style sheets what they can't measure about the dock, the sticky element with Run and the output: how many
 * lines of code it covers, whether its example is at the bottom of the window, and how high an on-screen keyboard is. It
 * writes to the DOM, so that scrolling renders nothing.
 *
 * @param blankLines how many lines taller the editor is than its code
 * @returns a ref for the dock, which must directly follow the code
 */
export function useDock(isActive: boolean, blankLines: number) {
  const ref = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isActive) return;
    const dock = ref.current!;
    const code = dock.previousElementSibling!;
    const viewport = visualViewport!;
    function update() {
      // A keyboard shrinks only the visual viewport, so the dock would stick behind it.
      const { height, offsetTop, scale } = viewport;
      const hasKeyboard =
        scale === 1 && height >= minWindowHeightPx && height < 0.8 * document.documentElement.clientHeight;
      const isLifted = hasKeyboard && dock.parentElement!.matches(':focus-within');
      dock.style.bottom = isLifted ? `${Math.max(0, innerHeight - height - offsetTop)}px` : '';
      dock.style.setProperty('--window-height', isLifted ? `${height}px` : null);

      const coveredPx = code.getBoundingClientRect().bottom - dock.getBoundingClientRect().top;
      const lines = linesCoveredBy(coveredPx) - blankLines;
      if (lines > 0) dock.dataset['more'] = `↓ ${lines} more ${lines === 1 ? 'line' : 'lines'} of code`;
      else delete dock.dataset['more'];
      const { top, bottom } = dock.closest('section')!.getBoundingClientRect();
      dock.toggleAttribute('data-under-toc-button', top < innerHeight && bottom > innerHeight - tocButtonPx);
    }
    const listeners = new AbortController();
    for (const target of [window, viewport])
      for (const type of ['scroll', 'resize'])
        target.addEventListener(type, update, { signal: listeners.signal });
    code.addEventListener('focusin', update, { signal: listeners.signal });
    const observer = new ResizeObserver(update);
    observer.observe(dock.closest('main') ?? code);
    return () => {
      listeners.abort();
      observer.disconnect();
    };
  }, [isActive, blankLines]);
  return ref;
}
