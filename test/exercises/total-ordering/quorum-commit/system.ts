import { oneOrder, quorumSolution, quorumSystem } from '#course/ordering';
import { keptUnless, together } from '#course/sim';
import { withReferenceFallback } from '#systems/harness/reference-fallback';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { findUnansweredRequest } from '#systems/harness/liveness';

const members = ['n1', 'n2', 'n3', 'n4', 'n5'];

export const system: ExerciseSystem = {
  about: 'Five members replicate a log, and their leader uses your code to decide what is committed.',
  runsOn: members,
  does: 'advances the commit index when it’s the leader',
  scenario: `seed 1
latency 10ms
at 10ms client Ana sends deposit 5 to n1
at 110ms client Bob sends deposit 3 to n1
at 600ms client Ana sends withdraw 2 to n3
at 900ms client Bob sends withdraw 1 to n3
until 4s`,
  faults: [
    {
      name: 'Partition the leader and one follower from the rest',
      lines: 'at 100ms partition n1 n2 Bob | n3 n4 n5\nat 800ms heal everything',
      on: true,
    },
    {
      name: 'Crash n5 permanently',
      lines: 'at 1s crash n5\nat 1010ms client Ana sends deposit 9 to n3',
      on: true,
    },
    { name: 'Drop one message in ten', lines: 'at 0ms loss 10%\nat 2s loss 0%' },
    {
      name: 'Crash each member in turn',
      lines: 'at 0ms crashes every 300ms for 50ms to 200ms until 2s',
    },
  ],
  build(own, onFallback) {
    return {
      ...quorumSystem(members, { counting: withReferenceFallback(own, quorumSolution, onFallback) }),
      inTheEnd: (trace) => together([keptUnless(findUnansweredRequest(trace)), oneOrder(members)(trace)]),
    };
  },
};
