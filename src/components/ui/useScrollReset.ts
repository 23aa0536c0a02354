import { useEffect, useRef, type RefObject } from 'react';

/** Scrolls back to the top of the container when `contentKey` changes, if the reader has scrolled past it. */
export function useScrollReset(container: RefObject<HTMLElement | null>, contentKey: string): void {
  const previousKey = useRef(contentKey);
  useEffect(() => {
    if (previousKey.current === contentKey) return;
    previousKey.current = contentKey;
    const { top } = container.current!.getBoundingClientRect();
    if (top < parseFloat(getComputedStyle(container.current!).scrollMarginTop))
      container.current!.scrollIntoView({ block: 'start' });
  }, [container, contentKey]);
}
