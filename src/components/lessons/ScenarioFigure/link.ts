import * as v from 'valibot';
import { readHash, writeHash, type HashFormat } from '../../../features/progress/url-hash.ts';
import { runName } from './link-name.ts';

/**
 * A run in the hash of a link: the title of its figure and the text of its scenario, which includes the seed and the
 * script.
 */
export interface SharedRun {
  readonly figure: string;
  readonly text: string;
}

const format: HashFormat<SharedRun> = {
  name: runName,
  noun: 'run',
  schema: v.object({ figure: v.string(), text: v.string() }),
};

/** @throws Error with a sentence as its message, when the scenario is too long for a link */
export const runHash = (run: SharedRun) => writeHash(run, format);

/**
 * @throws Error with a sentence as its message, when the link is malformed, cut short, damaged, too long, or of
 * another version
 */
export const readRunHash = (hash: string) => readHash(hash, format);
