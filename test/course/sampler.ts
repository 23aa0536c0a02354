/**
 * A setup file of the course's tests. If `LOCKSTEP_SAMPLE` is an integer, only a fifth of the tests with the tag
 * `sampled` run, and any five consecutive integers run each of them once. `.ci/run` derives it from the commit.
 *
 * This exports nothing, so that a test can't sample its own cases again: most of them would then never run.
 */
import type { Test } from '@vitest/runner';
import { getTests } from '@vitest/runner/utils';
import { beforeEach } from 'vitest';

const sampleCount = 5;
const sample = process.env['LOCKSTEP_SAMPLE'];
const isSampled = ({ tags = [] }: Test) => tags.includes('sampled');

if (sample) {
  if (!/^\d{1,15}$/.test(sample))
    throw new Error(`LOCKSTEP_SAMPLE must be an integer, such as 3, not “${sample}”.`);
  beforeEach(({ task, skip }) => {
    if (!isSampled(task)) return;
    const index = getTests(task.file).filter(isSampled).indexOf(task);
    // Without this, groups of five tests would all put their slowest test in the same sample.
    const rotation = Math.floor(index / sampleCount);
    skip((index + rotation) % sampleCount !== Number(sample) % sampleCount, 'not in this sample');
  });
}
