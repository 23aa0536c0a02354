import { hash32 } from '../../lib/data/fnv1a.ts';
import type { Trace } from './trace.ts';

/** A hash of every event of a run, as eight hexadecimal digits. Runs with different hashes are different. */
export function hashTrace({ events, script: _, ...head }: Trace): string {
  let hash = hash32(JSON.stringify(head));
  for (const event of events) hash = hash32(JSON.stringify(event), hash);
  return hash.toString(16).padStart(8, '0');
}
