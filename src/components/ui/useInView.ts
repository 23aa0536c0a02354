import { useEffect, useState, type RefObject } from 'react';

/**
 * Whether any part of the element is currently in the viewport. Unlike `useNearViewport`, it can become false
 * again.
 */
export function useInView(element: RefObject<Element | null>): boolean {
  const [isInView, setIsInView] = useState(true);
  useEffect(() => {
    const { current } = element;
    if (!current) return;
    const observer = new IntersectionObserver((entries) => setIsInView(entries.at(-1)!.isIntersecting));
    observer.observe(current);
    return () => observer.disconnect();
  }, [element]);
  return isInView;
}
