import { BoxOfficeService } from '#solution/aeron-cluster/service-snapshot';
import { boxOfficeProtocol as protocol } from '#systems/aeron/services/box-office';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { memberFaults, clusteredServiceSystem } from '#systems/harness/aeron-cluster/service';
import { compareWithEarlierSelf, describeService } from '#systems/harness/aeron-cluster/description';

export const system: ExerciseSystem = {
  about: 'Three members sell seats. A member that restarts has only your snapshot, and the log after it.',
  description: describeService(
    { service: () => new BoxOfficeService(), protocol },
    '“reserve 5” holds five seats until a timer releases them, and “pay 1” pays for reservation 1.',
    compareWithEarlierSelf,
  ),
  scenario: `seed 1
latency 1ms to 15ms
at 500ms client ben sends reserve 60 for Ben to c2
at 600ms client ana sends reserve 35 for Ana to c1
at 700ms client cleo sends reserve 5 for Cleo to c1
at 800ms client ben sends pay 1 to c2
at 1500ms client cleo sends pay 3 to c1
at 4500ms client ben sends reserve 1 for Ben to c2
until 9s`,
  faults: [
    {
      name: 'Take a snapshot, and restart all members from it',
      lines: ['m0', 'm1', 'm2']
        .map(
          (member) =>
            `at 1s fire snapshot of ${member}\nat 1200ms stop ${member}\nat 1400ms restart ${member}`,
        )
        .join('\n'),
      on: true,
    },
    memberFaults.crashEach,
    memberFaults.lossy,
  ],
  // A loader can keep its progress in fields, which then differ between members.
  build: (own, onFallback) =>
    clusteredServiceSystem(
      own,
      {
        name: 'BoxOfficeService',
        Reference: BoxOfficeService,
        protocol,
        refusals: 1,
        checksOnlyResponses: true,
      },
      onFallback,
    ),
};
