import { useLayoutEffect, useState, type RefObject } from 'react';
import { isInView } from '../../grading/sandbox/visible-code-elements.ts';
import { onFirstInteraction } from '../../features/bootstrap/first-interaction.ts';

/**
 * Becomes true, and stays true, once the reader has interacted with the page and the element is within
 * `margin` of the viewport.
 */
export function useNearViewport(element: RefObject<Element | null>, margin = '200px'): boolean {
  const [near, setNear] = useState(false);
  useLayoutEffect(() => {
    const target = element.current;
    if (near || !target) return;
    const observer = new IntersectionObserver(([entry]) => entry?.isIntersecting && setNear(true), {
      rootMargin: `${margin} 0px`,
    });
    const cancel = onFirstInteraction(() => (isInView(target) ? setNear(true) : observer.observe(target)));
    return () => {
      cancel();
      observer.disconnect();
    };
  }, [element, margin, near]);
  return near;
}
