import * as v from 'valibot';
import { runHashPrefix } from '../../grading/verdict/run-link.ts';
import type { SolutionSources } from './run-in-sandbox.ts';
import { recordSchema } from '../progress/record-schema.ts';
import { decodeUrlHash, encodeUrlHash, type UrlHashFormat } from '../progress/url-hash.ts';

/** A simulated run, as encoded in a link's hash. The field names are part of the link format. */
export interface SharedSolutionRun {
  /** The solution, and the others in its run. If absent, the learner's own solution runs. */
  readonly answers?: SolutionSources;
  /** Which of the system's faults are enabled, by index. */
  readonly on?: readonly boolean[];
  readonly seed?: number;
  /** A complete scenario, which replaces the system's default. */
  readonly scenario?: string;
  /** Whether to run the model checker instead of a scenario. */
  readonly orders?: true;
}

const format: UrlHashFormat<SharedSolutionRun> = {
  name: runHashPrefix,
  noun: 'run',
  schema: v.object({
    answers: v.optional(recordSchema(v.string())),
    on: v.optional(v.array(v.boolean())),
    seed: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
    scenario: v.optional(v.string()),
    orders: v.optional(v.literal(true)),
  }),
  instead: 'Save the code as a file, and send the file instead.',
};

/**
 * Encodes a run as a URL hash.
 *
 * @throws Error with a message for the learner if the code is too long for a link
 */
export const writeRunHash = (shared: SharedSolutionRun) => encodeUrlHash(shared, format);

/**
 * Decodes a URL hash.
 *
 * @throws Error with a message for the learner if the link is malformed, truncated, too long or from another
 * version
 */
export const readRunHash = (hash: string) => decodeUrlHash(hash, format);
