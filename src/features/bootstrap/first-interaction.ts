/**
 * A lesson shows what the server has drawn until its reader does something: moves, touches, presses a key, or scrolls.
 * Only then does it start its bundles, and load editors, runs and pictures.
 */
const signs = ['pointermove', 'pointerdown', 'keydown', 'scroll'] as const;
const touched = 'lockstep:touched';
/** How long a page with a scene stays asleep after it has loaded, in milliseconds. */
const quiet = 6_000;

/** Begins at the end of the page's HTML, before any bundle has started. */
export function watchForTouch(): void {
  const tell = (event?: Event) => {
    // After a change of the layout, browsers report a pointer that has not moved.
    if (event?.type === 'pointermove' && !hasMoved(event as PointerEvent)) return;
    for (const sign of signs) removeEventListener(sign, tell);
    document.documentElement.dataset['touched'] = '';
    dispatchEvent(new Event(touched));
  };
  // The dev server doesn't prerender pages, so there would be nothing to show in the meantime.
  if (!document.getElementById('__docusaurus')?.hasChildNodes()) return tell();
  // A link to a place in the page counts, and so does a reload.
  if (location.hash !== '' || wasReloaded()) return tell();
  // A scene asks to be touched, and on a phone the first drag would be lost. A reader who begins with the story finds it awake.
  if (document.querySelector('[data-scene]')) addEventListener('load', () => setTimeout(tell, quiet));
  // Without `capture`, which would also hear that the list of lessons scrolls to the current one.
  for (const sign of signs) addEventListener(sign, tell, { passive: true });
}

export const wasReloaded = (): boolean =>
  (performance.getEntriesByType('navigation') as PerformanceNavigationTiming[])[0]?.type === 'reload';

const hasMoved = ({ movementX, movementY }: PointerEvent): boolean => movementX !== 0 || movementY !== 0;

/** Calls back after the first touch, or at once if that has happened. @returns a function that cancels it */
export function onceTouched(callback: () => void): () => void {
  if ('touched' in document.documentElement.dataset) {
    callback();
    return () => {};
  }
  addEventListener(touched, callback, { once: true });
  return () => removeEventListener(touched, callback);
}
