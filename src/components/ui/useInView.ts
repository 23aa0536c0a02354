import { useEffect, useRef, useState, type RefObject } from 'react';

/**
 * Whether any part of the element is currently in the viewport. Unlike `useNearViewport`, it can become false
 * again.
 */
export const useInView = (element: RefObject<Element | null>): boolean =>
  useIntersection(element, true, ({ isIntersecting }) => isIntersecting);

/** Whether the element is entirely below the viewport. */
export const useIsBelowViewport = (element: RefObject<Element | null>): boolean =>
  useIntersection(
    element,
    false,
    ({ isIntersecting, boundingClientRect: { top } }) => !isIntersecting && top > 0,
  );

function useIntersection(
  element: RefObject<Element | null>,
  initial: boolean,
  predicate: (entry: IntersectionObserverEntry) => boolean,
): boolean {
  const [matches, setMatches] = useState(initial);
  const latest = useRef(predicate);
  latest.current = predicate;
  useEffect(() => {
    const { current } = element;
    if (!current) return;
    const observer = new IntersectionObserver((entries) => setMatches(latest.current(entries.at(-1)!)));
    observer.observe(current);
    return () => observer.disconnect();
  }, [element]);
  return matches;
}
