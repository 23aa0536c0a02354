import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react';

/**
 * If a button that was activated by keyboard disappears, moves the focus to the first `data-next` element in
 * the container.
 */
export function useNextFocus(place: RefObject<HTMLElement | null>): void {
  const isByKey = useRef(false);
  useEffect(() => {
    const { current } = place;
    const listen = ({ detail }: MouseEvent) => (isByKey.current = detail === 0);
    current?.addEventListener('click', listen, true);
    return () => current?.removeEventListener('click', listen, true);
  }, [place]);
  useLayoutEffect(() => {
    if (!isByKey.current || !place.current || place.current.contains(document.activeElement)) return;
    place.current.querySelector<HTMLElement>('[data-next]')?.focus({ preventScroll: true });
  });
}
