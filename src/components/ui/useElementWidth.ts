import { useLayoutEffect, useState, type RefObject } from 'react';

/**
 * The width of an element in pixels, known before the first paint and kept up to date; undefined on the server, and while the
 * element is not displayed.
 */
export function useElementWidth(element: RefObject<HTMLElement | null>): number | undefined {
  const [width, setWidth] = useState<number>();
  useLayoutEffect(() => {
    const { current } = element;
    if (!current) return;
    const measure = () => setWidth(current.clientWidth);
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(current);
    return () => observer.disconnect();
  }, [element]);
  return width === 0 ? undefined : width;
}
