import { useLayoutEffect, useState, type RefObject } from 'react';
import { isInView } from '../../grading/sandbox/in-view.ts';
import { onceTouched } from '../../features/bootstrap/first-interaction.ts';

/** True from the moment when the element first comes near the part of the page that a reader sees. */
export function useNearView(element: RefObject<Element | null>, margin = '200px'): boolean {
  const [near, setNear] = useState(false);
  useLayoutEffect(() => {
    const target = element.current;
    if (near || !target) return;
    const observer = new IntersectionObserver(([entry]) => entry?.isIntersecting && setNear(true), {
      rootMargin: `${margin} 0px`,
    });
    const forget = onceTouched(() => (isInView(target) ? setNear(true) : observer.observe(target)));
    return () => {
      forget();
      observer.disconnect();
    };
  }, [element, margin, near]);
  return near;
}
