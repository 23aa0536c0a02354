import { checkCluster, type AnyServer } from './check-cluster.ts';
import type { ClusterTestCase } from './trial.ts';
import { trialRandom } from './trials.ts';

/** The failure message of the first seed that fails in the trial with this title, or an empty string if none fails. */
export function storyOf(
  trials: readonly ClusterTestCase[],
  title: RegExp,
  server: AnyServer,
  seeds = 10,
): string {
  const { drive, ...trial } = trials.find((each) => title.test(each.title))!;
  try {
    for (let seed = 1; seed <= seeds; seed++)
      checkCluster(server, { ...trial, seed, again: 'Again.' }, (it) => drive(it, trialRandom(seed)));
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}
