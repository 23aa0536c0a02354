/**
 * Handles a browser translation that happens before hydration. React would find text that differs from the
 * server's, and render the whole page again in English. So this records the translator's mutations and undoes
 * them right before hydration, and reapplies them afterward.
 */
export function suspendTranslationForHydration(): void {
  const changes: MutationRecord[] = [];
  const observer = new MutationObserver((more) => void changes.push(...more));
  observer.observe(document.getElementById('__docusaurus')!, {
    subtree: true,
    childList: true,
    characterDataOldValue: true,
  });
  let redoSteps: (() => void)[] = [];
  // Docusaurus assigns React's root to this property just before hydration starts.
  Object.defineProperty(window, 'docusaurusRoot', {
    configurable: true,
    set(value: unknown) {
      Object.defineProperty(window, 'docusaurusRoot', { value });
      changes.push(...observer.takeRecords());
      observer.disconnect();
      redoSteps = changes.reverse().map(undo).reverse();
    },
  });
  const page = document.documentElement;
  const hydration = new MutationObserver(() => {
    if (page.dataset['hasHydrated'] !== 'true') return;
    hydration.disconnect();
    for (const redo of redoSteps) redo();
  });
  hydration.observe(page, { attributeFilter: ['data-has-hydrated'] });
}

/** React updates the text in these elements later, so they must keep their original nodes. */
const dynamicTextSelector = 'button, p[role="status"], [role="log"], [aria-live]';

/**
 * Reverts one mutation.
 *
 * @returns a function that reapplies it, unless React has changed the same nodes
 */
function undo({ target, oldValue, addedNodes, removedNodes, nextSibling }: MutationRecord): () => void {
  const element = target instanceof HTMLElement ? target : target.parentElement;
  if (element?.isContentEditable) return () => {}; // typed by the reader
  const replace = (before: NodeList, after: NodeList) => {
    if ([...before, nextSibling].some((node) => node && node.parentNode !== target)) return;
    after.forEach((node) => target.insertBefore(node, nextSibling));
    before.forEach((node) => (node as ChildNode).remove());
  };
  const { nodeValue } = target;
  if (oldValue === null) replace(addedNodes, removedNodes);
  else target.nodeValue = oldValue;
  return () => {
    if (element?.closest(dynamicTextSelector)) return;
    if (oldValue === null) replace(removedNodes, addedNodes);
    else if (target.nodeValue === oldValue) target.nodeValue = nodeValue;
  };
}
