import { seededRandom } from '../../sim/random.ts';
import { clearHistory } from './test-history.ts';

/**
 * Generates the inputs of a property-based test: sequences of 1 to `maxLength` steps, in which a step can repeat. They're
 * the same on every run, and the shortest come first, so that a failure is small. The history is cleared before each.
 * Part of `#suite`.
 *
 * @param maxPerLength if more sequences than this have one length, this many are chosen with a fixed seed
 */
export function* shortSequences<Step>(
  steps: readonly Step[],
  { maxLength, maxPerLength }: { readonly maxLength: number; readonly maxPerLength: number },
): Generator<readonly Step[]> {
  let sequences: Step[][] = [[]];
  for (let length = 1; length <= maxLength; length++) {
    const random = seededRandom(length);
    sequences =
      steps.length ** length <= maxPerLength
        ? sequences.flatMap((sequence) => steps.map((step) => [...sequence, step]))
        : Array.from({ length: maxPerLength }, () => Array.from({ length }, () => random.pick(steps)));
    for (const sequence of sequences) {
      clearHistory();
      yield sequence;
    }
  }
}
