import { useEffect, useRef, type RefObject } from 'react';

/** When something else is shown in the same place, the reader sees it from its beginning. @param shown what is shown, by name */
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
