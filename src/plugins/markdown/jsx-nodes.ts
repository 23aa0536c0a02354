/** Reads and builds the JSX elements of a page's syntax tree, for the remark plugins. */
import type { Node, Parent } from 'unist';

export interface JsxElement extends Parent {
  readonly name: string | null;
  readonly attributes: { readonly type: string; readonly name?: string; readonly value: unknown }[];
}

export interface MdxFile {
  readonly path: string;
  fail(message: string, node: Node): never;
}

export const attributeValue = ({ attributes }: JsxElement, name: string): unknown =>
  attributes.find((each) => each.name === name)?.value;

export const addAttribute = ({ attributes }: JsxElement, name: string, value: unknown): void =>
  void attributes.push({ type: 'mdxJsxAttribute', name, value });

/** @param kind `Flow` for a block, or `Text` for a part of a paragraph */
export function jsxElement(kind: 'Flow' | 'Text', name: string, props: object, children: Node[]): JsxElement {
  const element = { type: `mdxJsx${kind}Element`, name, attributes: [], children };
  for (const [key, value] of Object.entries(props)) addAttribute(element, key, value);
  return element;
}
