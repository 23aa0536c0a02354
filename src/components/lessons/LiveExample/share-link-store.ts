import type { SourceFiles } from '../../../grading/sandbox/runner-types.ts';
import { isShareHash } from '../../../features/progress/share-hash-prefix.ts';

/** The state of the share link in this page's URL. A small external store, for `useSyncExternalStore`. */
export type ShareLinkState =
  | { readonly kind: 'none' }
  /** A link is being opened. Until its example is known, no example runs. */
  | { readonly kind: 'opening' }
  | {
      readonly kind: 'arrived';
      readonly pathname: string;
      readonly example: string;
      readonly files: SourceFiles;
    };

const none: ShareLinkState = { kind: 'none' };
let state: ShareLinkState =
  typeof location !== 'undefined' && isShareHash(location.hash) ? { kind: 'opening' } : none;
const listeners = new Set<() => void>();

export const getShareLinkState = () => state;
export const getServerShareLinkState = () => none;

export function setShareLinkState(next: ShareLinkState): void {
  state = next;
  listeners.forEach((listener) => listener());
}

export function subscribeToShareLink(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** The live examples on the page, by title, with the files that the lesson gives them. */
export const exampleFilesByTitle = new Map<string, SourceFiles>();
