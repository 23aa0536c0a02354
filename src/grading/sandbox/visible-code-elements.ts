export function isInView(element: Element): boolean {
  const { top, bottom } = element.getBoundingClientRect();
  return top < innerHeight && bottom > 0;
}

/** The visible elements of the server-rendered page that will run or grade code. */
export const visibleCodeElements = (kind: 'run' | 'grade'): readonly Element[] =>
  [...document.querySelectorAll(`[data-will="${kind}"]`)].filter(isInView);
