/**
 * A browser may translate a page before React has taken it over. React would then find other words than the server has
 * sent, and draw everything again, in English. So this takes the translation back just before React looks.
 *
 * @returns a function that puts it in again
 */
export function keepTranslation(): () => void {
  const changes: MutationRecord[] = [];
  const observer = new MutationObserver((more) => void changes.push(...more));
  observer.observe(document.getElementById('__docusaurus')!, {
    subtree: true,
    childList: true,
    characterDataOldValue: true,
  });
  let again: (() => void)[] = [];
  // Docusaurus stores React's root here. React begins to look a moment later.
  Object.defineProperty(window, 'docusaurusRoot', {
    configurable: true,
    set(value: unknown) {
      Object.defineProperty(window, 'docusaurusRoot', { value });
      changes.push(...observer.takeRecords());
      observer.disconnect();
      again = changes.reverse().map(undo).reverse();
    },
  });
  return () => again.forEach((change) => change());
}

/** Here React changes the text later, and must find its own. */
const changing = 'button, p[role="status"], [role="log"], [aria-live]';

/** @returns a function that repeats the change, unless React has changed the same place */
function undo({ target, oldValue, addedNodes, removedNodes, nextSibling }: MutationRecord): () => void {
  const element = target instanceof HTMLElement ? target : target.parentElement;
  if (element?.isContentEditable) return () => {}; // it was typed
  const replace = (before: NodeList, after: NodeList) => {
    if ([...before, nextSibling].some((node) => node && node.parentNode !== target)) return;
    after.forEach((node) => target.insertBefore(node, nextSibling));
    before.forEach((node) => (node as ChildNode).remove());
  };
  const { nodeValue } = target;
  if (oldValue === null) replace(addedNodes, removedNodes);
  else target.nodeValue = oldValue;
  return () => {
    if (element?.closest(changing)) return;
    if (oldValue === null) replace(removedNodes, addedNodes);
    else if (target.nodeValue === oldValue) target.nodeValue = nodeValue;
  };
}
