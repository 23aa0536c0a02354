import { useEffect, useRef, type RefObject } from 'react';

/** Scrolls back to the top of the container when `contentKey` changes, if the reader has scrolled past it. */
export function useTop(place: RefObject<HTMLElement | null>, shown: string): void {
  const before = useRef(shown);
  useEffect(() => {
    if (before.current === shown) return;
    before.current = shown;
    const { top } = place.current!.getBoundingClientRect();
    if (top < parseFloat(getComputedStyle(place.current!).scrollMarginTop))
      place.current!.scrollIntoView({ block: 'start' });
  }, [place, shown]);
}
