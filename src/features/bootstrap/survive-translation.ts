/**
 * Keeps React working on a page that the browser translates after hydration (facebook/react#11538).
 *
 * A translator replaces text nodes with its own nodes, but React still refers to the originals. Removing one, or
 * inserting before one, then throws, and updating one has no visible effect. So we remember the original children of
 * each translated element and put them back right before React changes any of them. The translator sees new text and
 * translates it again. Components need no precautions.
 *
 * For a translation before hydration, see translation-before-hydration.ts.
 */
export function survivePageTranslation(): void {
  const { appendChild, insertBefore, removeChild } = Node.prototype;
  /** For each translated element, its children as React last left them, and their text. */
  const originals = new WeakMap<Node, Map<Node, string | null>>();
  /** React always calls `removeChild`. A browser's translator runs in another realm and bypasses our wrapper. */
  const removedByScript = new WeakSet<Node>();
  /** The element that a translator in the page's own realm, such as Google's widget, is working on. */
  let beingTranslated: Node | undefined;

  const observer = new MutationObserver(remember);
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });

  function remember(records: readonly MutationRecord[]): void {
    for (const { target: parent, removedNodes } of records)
      for (const node of removedNodes) {
        if (!(node instanceof Text) || node.parentNode === parent || originals.has(parent)) continue;
        if (!isRenderedByReact(node)) continue;
        if (removedByScript.has(node) && ![...parent.childNodes].some(isTranslation)) continue;
        const children = childrenBefore(records, parent);
        originals.set(parent, children);
        for (const child of children.keys()) if (child instanceof Text) restoreOnUpdate(child, parent);
      }
  }

  function restoreOnUpdate(text: Text, parent: Node): void {
    Object.defineProperty(text, 'nodeValue', {
      configurable: true,
      get: () => text.data,
      set(value: string) {
        restore(parent);
        text.data = value;
      },
    });
  }

  function restore(parent: Node): void {
    const children = originals.get(parent);
    if (!children) return;
    remember(observer.takeRecords());
    originals.delete(parent);
    for (const child of Array.from(parent.childNodes)) if (!children.has(child)) child.remove();
    // Nodes that are already in place don't move, so they keep the focus.
    let next = parent.firstChild;
    for (const [child, text] of children) {
      if (child === next) next = next.nextSibling;
      else insertBefore.call(parent, child, next);
      if (!(child instanceof Text)) continue;
      Reflect.deleteProperty(child, 'nodeValue');
      child.nodeValue = text;
    }
    observer.takeRecords();
  }

  /**
   * Undoes the translation of `parent` before React changes its children.
   *
   * @param node the node that's about to be added or removed
   * @param expected a node that the caller assumes is a child of `parent`
   * @returns whether `expected` is a React node that's still missing from `parent`
   */
  function prepare(parent: Node, node: Node, expected: Node | null): boolean {
    const isMissing = () => !!expected && expected.parentNode !== parent;
    if (isTranslation(node)) {
      beingTranslated = parent;
      queueMicrotask(() => (beingTranslated = undefined));
      return false;
    }
    if (isMissing()) remember(observer.takeRecords());
    if (isMissing() || parent !== beingTranslated) restore(parent);
    return isMissing() && isRenderedByReact(expected!);
  }

  Node.prototype.appendChild = function <T extends Node>(this: Node, node: T): T {
    prepare(this, node, null);
    return appendChild.call(this, node) as T;
  };
  Node.prototype.insertBefore = function <T extends Node>(this: Node, node: T, next: Node | null): T {
    return insertBefore.call(this, node, prepare(this, node, next) ? null : next) as T;
  };
  Node.prototype.removeChild = function <T extends Node>(this: Node, node: T): T {
    const parent = prepare(this, node, node) ? node.parentNode : this;
    if (node instanceof Text) removedByScript.add(node);
    return parent ? (removeChild.call(parent, node) as T) : node;
  };
}

const isTranslation = (node: Node): boolean => node.nodeName === 'FONT';

/** React stores a reference to its fiber on each node that it has created or hydrated. */
const isRenderedByReact = (node: Node): boolean =>
  Object.keys(node).some((key) => key.startsWith('__reactFiber$'));

/** The children of `parent` before these mutations, in order, each with the text that it had. */
function childrenBefore(records: readonly MutationRecord[], parent: Node): Map<Node, string | null> {
  const children: Node[] = [...parent.childNodes];
  // A translator can merge adjacent text nodes into the first one.
  const texts = new Map<Node, string | null>();
  for (const { type, target, addedNodes, removedNodes, previousSibling, oldValue } of records.toReversed()) {
    if (type === 'characterData') texts.set(target, oldValue);
    else if (target === parent) {
      const at = previousSibling ? children.indexOf(previousSibling) + 1 : 0;
      children.splice(at, addedNodes.length, ...removedNodes);
    }
  }
  return new Map(children.map((child) => [child, texts.get(child) ?? child.nodeValue]));
}
