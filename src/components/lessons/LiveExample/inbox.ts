import type { Files } from '../../../grading/sandbox/runner.ts';
import { isShareHash } from '../../../features/progress/share-prefix.ts';

/** What a share link has brought to this page. */
export type Arrival =
  | { readonly kind: 'none' }
  /** A link is being opened. Until its example is known, no example runs. */
  | { readonly kind: 'opening' }
  | { readonly kind: 'arrived'; readonly pathname: string; readonly example: string; readonly files: Files };

const none: Arrival = { kind: 'none' };
let arrival: Arrival =
  typeof location !== 'undefined' && isShareHash(location.hash) ? { kind: 'opening' } : none;
const listeners = new Set<() => void>();

export const currentArrival = () => arrival;
export const arrivalOnServer = () => none;

export function arrive(next: Arrival): void {
  arrival = next;
  listeners.forEach((listener) => listener());
}

export function onArrival(listener: () => void): () => void {
  listeners.add(listener);
  return () => void listeners.delete(listener);
}

/** The live examples on the page, by title, with the files that the lesson gives them. */
export const examplesHere = new Map<string, Files>();
