import type { Handlers } from '../../raft/staged-server/index.ts';
import type { ExerciseSystem, FaultToggle } from '../exercise-system.ts';
import { withReferenceFallback } from '../reference-fallback.ts';
import { checkedRaftCluster, rollingCrashes } from './cluster.ts';
import { withLaterStages } from './staged-server.ts';
import { raftDescription } from '../../raft/description/index.ts';

const servers = ['n1', 'n2', 'n3'];

/**
 * Three servers that run the learner's stages so far, and the reference solutions for the later ones.
 *
 * @param stage the name of the export with the handlers so far
 * @param reference the functions that the learner writes in this stage
 */
export const stageSystem = (
  stage: string,
  reference: Partial<Handlers>,
  fault: FaultToggle,
): ExerciseSystem => ({
  about: 'Three servers run this stage and the earlier ones, and the course’s code for the later ones.',
  description: raftDescription,
  scenario: `seed 1
latency 10ms
at 0ms fire election of n1
at 60ms client Ana sends add x 5 to n1
at 900ms client Ben sends get x to n2
until 4s`,
  faults: [{ ...fault, on: true }, rollingCrashes],
  build(solution, onFallback) {
    const server = withLaterStages({
      ...(solution[stage] as Partial<Handlers> | undefined),
      ...withReferenceFallback(solution, reference, onFallback, { canMutate: true }),
    });
    return checkedRaftCluster(servers, () => server);
  },
});
