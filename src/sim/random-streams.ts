import { hash32 } from '../lib/data/fnv1a.ts';
import { seededRandom, type Random } from './random.ts';

/**
 * Derives an independent generator for one purpose. With a shared generator, one extra message would shift
 * every later random number, and deleting one fault would change the whole run.
 */
export const randomStream = (seed: number, purpose: string): Random =>
  seededRandom(hash32(`${seed} ${purpose}`) + 2 ** 32 * (hash32(`${purpose} ${seed}`) >>> 11));
