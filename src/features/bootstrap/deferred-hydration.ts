import { onceTouched } from './first-interaction.ts';
import { keepTranslation } from './translation.ts';

/**
 * Starts Docusaurus and React, which src/plugins/page-template.ts only names. On a phone, they are busy for up to a
 * second before they have taken over a long page.
 *
 * @param waits whether they are fetched when the page is complete, and start at the reader's first touch. A lesson can
 * be read without them.
 */
export function startBundles(waits: boolean): void {
  const links = document.querySelectorAll<HTMLLinkElement>('link[data-bundle]');
  const start = () => {
    for (const { href } of links)
      document.head.append(Object.assign(document.createElement('script'), { src: href, async: false }));
  };
  if (waits) {
    addEventListener('load', () => links.forEach((link) => (link.rel = 'prefetch')));
    onceTouched(start);
  } else start();
  repeatWhatWasEarly();
}

/** React misses keys and pressed buttons until it listens. They are repeated when it has taken over the page. */
function repeatWhatWasEarly(): void {
  const missed = new Map<string, () => void>();
  const keep = (event: Event) => {
    const { target } = event;
    if (window.docusaurusRoot || !target) return;
    if (event instanceof KeyboardEvent)
      missed.set(event.key, () => target.dispatchEvent(new KeyboardEvent(event.type, event)));
    // Someone who waits may press a button twice, and means it once.
    const button = target instanceof Element && target.closest('button');
    if (button) missed.set('a button', () => button.click());
  };
  addEventListener('keydown', keep, true);
  addEventListener('click', keep, true);

  const translate = keepTranslation();
  const page = document.documentElement;
  const takenOver = new MutationObserver(() => {
    if (page.dataset['hasHydrated'] !== 'true') return;
    takenOver.disconnect();
    removeEventListener('keydown', keep, true);
    removeEventListener('click', keep, true);
    translate();
    for (const repeat of missed.values()) repeat();
  });
  takenOver.observe(page, { attributeFilter: ['data-has-hydrated'] });
}
