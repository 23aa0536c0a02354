import { useEffect, useRef, type RefObject } from 'react';

/** Scrolls back to the top of the container when `contentKey` changes, if the reader has scrolled past it. */
export function useScrollReset(container: RefObject<HTMLElement | null>, contentKey: string): void {
  const previousKey = useRef(contentKey);
  useEffect(() => {
    if (previousKey.current === contentKey) return;
    previousKey.current = contentKey;
    scrollBackTo(container.current!);
  }, [container, contentKey]);
}

/** Scrolls to the top of an element, if the reader has scrolled past it. */
export function scrollBackTo(element: HTMLElement): void {
  const { top } = element.getBoundingClientRect();
  if (top < parseFloat(getComputedStyle(element).scrollMarginTop)) element.scrollIntoView({ block: 'start' });
}
