import * as v from 'valibot';
import { runHashPrefix } from '../../grading/verdict/run-link.ts';
import type { Answers } from './answers.ts';
import { recordOf } from '../progress/record-of.ts';
import { readHash, writeHash, type HashFormat } from '../progress/url-hash.ts';

/** An answer in its system, in the hash of a link. */
export interface SharedStage {
  /** The answer, and those that take part in its run. Without them, the reader's own answer runs. */
  readonly answers?: Answers;
  /** Which faults are switched on, in the order of the system. */
  readonly on?: readonly boolean[];
  readonly seed?: number;
  /** The text of a whole scenario, which runs instead of the system's own. */
  readonly scenario?: string;
  /** Whether every order is tried, instead of a scenario. */
  readonly orders?: true;
}

const format: HashFormat<SharedStage> = {
  name: runHashPrefix,
  noun: 'run',
  schema: v.object({
    answers: v.optional(recordOf(v.string())),
    on: v.optional(v.array(v.boolean())),
    seed: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))),
    scenario: v.optional(v.string()),
    orders: v.optional(v.literal(true)),
  }),
  instead: 'Save the code as a file, and send the file instead.',
};

/** @throws Error with a sentence as its message, when the code is too long for a link */
export const stageHash = (shared: SharedStage) => writeHash(shared, format);

/**
 * @throws Error with a sentence as its message, when the link is malformed, cut short, damaged, too long, or of
 * another version
 */
export const readStageHash = (hash: string) => readHash(hash, format);
