import { checkCluster, type AnyServer } from './check-cluster.ts';
import type { ClusterTestCase } from './cluster-test.ts';
import { clusterTestRandom } from './cases.ts';

/**
 * Runs the test case with this title, and returns the failure message of the first seed that fails, or an
 * empty string.
 */
export function firstFailureMessage(
  cases: readonly ClusterTestCase[],
  title: RegExp,
  server: AnyServer,
  seeds = 10,
): string {
  const { drive, ...testCase } = cases.find((each) => title.test(each.title))!;
  try {
    for (let seed = 1; seed <= seeds; seed++)
      checkCluster(server, { ...testCase, seed, rerunHint: 'Again.' }, (cluster) =>
        drive(cluster, clusterTestRandom(seed)),
      );
    return '';
  } catch (error) {
    return (error as Error).message;
  }
}
