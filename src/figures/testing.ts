import { raftSystem, type RaftClusterOptions } from '../systems/raft/index.ts';
import { serverIdsForCount } from '../systems/raft/variant.ts';
import { parseScenario, runScenario, type Trace } from '../sim/index.ts';
import { indexTrace, latestStepIndex, type IndexedTrace } from './trace-index.ts';
import { raftDescription } from '../systems/raft/description/index.ts';
import { describeEvent } from './describe-run.ts';

/**
 * Runs a Raft cluster with this many servers. Every message takes 10 ms, unless the scenario lines change
 * that.
 */
export function runRaftCluster(
  count: number,
  lines: string,
  options: RaftClusterOptions = {},
  seed = 1,
): Trace {
  const system = raftSystem({ servers: serverIdsForCount(count), preVote: false, ...options });
  const text = `seed ${seed}\nlatency 10ms\n${lines}`;
  return runScenario(system, parseScenario(text, system), { checks: false }).trace;
}

export const indexedRaftTrace = (count: number, lines: string): IndexedTrace =>
  indexTrace(runRaftCluster(count, lines));

/** n1 is the leader from 120 ms on, and receives two requests. */
export const faultFreeScript =
  'at 100ms fire election of n1\nat 200ms client c sends set x 1 to n1\nat 210ms client c sends set y 2 to n1\n';

/** A scenario with every common network and node fault. */
export const faultyScript = `latency 5ms to 20ms
loss 5%
reordering 5%
at 100ms fire election of n1
${Array.from({ length: 20 }, (_, at) => `at ${200 + at * 60}ms client c sends add x ${at} to n1`).join('\n')}
at 300ms crash n2
at 420ms restart n2
at 500ms pause n3
at 640ms partition n1 n2 | n3
at 700ms resume n3
at 900ms heal everything
at 950ms pause n1
at 1050ms crash n1
at 1200ms restart n1
until 1500ms`;

/** Describes the input of the latest step of a Raft run. Empty before the first step. */
export const describeLatestStep = (run: IndexedTrace, event: number): string =>
  describeEvent(run, raftDescription, run.steps[latestStepIndex(run.steps, event)]?.start ?? -1);
