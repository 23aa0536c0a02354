import { onFirstInteraction } from './first-interaction.ts';
import { suspendTranslationForHydration } from './translation-before-hydration.ts';

/**
 * Starts the Docusaurus and React bundles, which src/plugins/site/page-template.ts emits as links instead of
 * scripts. Hydrating a long page blocks a phone for up to a second.
 *
 * @param isDeferred whether to prefetch the bundles after the page has loaded, and run them on the first
 * interaction. A lesson is readable without them.
 */
export function loadHydrationBundles(isDeferred: boolean): void {
  const links = document.querySelectorAll<HTMLLinkElement>('link[data-bundle]');
  const start = () => {
    for (const { href } of links)
      document.head.append(Object.assign(document.createElement('script'), { src: href, async: false }));
  };
  if (isDeferred) {
    addEventListener('load', () => links.forEach((link) => (link.rel = 'prefetch')));
    onFirstInteraction(start);
  } else start();
  replayEarlyEvents();
}

/** Records the key presses and button clicks that happen before hydration, and replays them afterward. */
function replayEarlyEvents(): void {
  const missed = new Map<string, () => void>();
  const record = (event: Event) => {
    const { target } = event;
    // Docusaurus replaces its tabs at the end of hydration, which also undoes a click during it.
    const tabs = () => [...document.querySelectorAll<HTMLElement>('.tabs__item')];
    const tab = event.type === 'click' ? tabs().findIndex((each) => each === target) : -1;
    if (tab >= 0) missed.set('a tab', () => tabs()[tab]?.click());
    if (window.docusaurusRoot || !target) return;
    if (event instanceof KeyboardEvent)
      missed.set(event.key, () => target.dispatchEvent(new KeyboardEvent(event.type, event)));
    // Replay only the last click: a user who gets no response often clicks again.
    const button = target instanceof Element && target.closest('button');
    if (button) missed.set('a button', () => button.click());
  };
  addEventListener('keydown', record, true);
  addEventListener('click', record, true);

  const reapplyTranslation = suspendTranslationForHydration();
  const page = document.documentElement;
  const hydrationObserver = new MutationObserver(() => {
    if (page.dataset['hasHydrated'] !== 'true') return;
    hydrationObserver.disconnect();
    removeEventListener('keydown', record, true);
    removeEventListener('click', record, true);
    reapplyTranslation();
    for (const replay of missed.values()) replay();
  });
  hydrationObserver.observe(page, { attributeFilter: ['data-has-hydrated'] });
}
