import { AuctionService } from '#solution/aeron-cluster/first-service';
import { bidProtocol as protocol } from '#systems/aeron/services/bid-protocol';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { clusteredServiceSystem } from '#systems/harness/aeron-cluster/service';
import {
  compareWithEarlierSelf,
  compareWithLeader,
  describeService,
  ignoresRequest,
} from '#systems/harness/aeron-cluster/description';

const reference = { service: () => new AuctionService(), protocol };

export const system: ExerciseSystem = {
  about: 'Three members run your auction, and the leader responds to each bid.',
  description: describeService(
    reference,
    '“Ana 90” is Ana’s bid of €90, and the response names the highest bid. Ana’s ID is 1, and Ben’s is 2. Bidding closes at 3000 ms.',
    // A correct service can keep its role in a field, so not every difference is wrong.
    (step) => ignoresRequest(reference, step) && (compareWithEarlierSelf(step) || compareWithLeader(step)),
  ),
  scenario: `seed 5
latency 1ms to 5ms
at 400ms client ben sends Ben 50 to c1
at 500ms client ana sends Ana 90 to c1
at 1500ms client ben sends Ben 60 to c1
at 4500ms client ben sends Ben 200 to c1
until 7s`,
  faults: [
    { name: 'Crash m1, the first leader', lines: 'at 600ms stop m1\nat 2s restart m1', on: true },
    {
      name: 'Restart all members after closing time',
      lines: ['m0', 'm1', 'm2']
        .map((member) => `at 3100ms stop ${member}\nat 3200ms restart ${member}`)
        .join('\n'),
      on: true,
    },
  ],
  build: (own, onFallback) =>
    clusteredServiceSystem(
      own,
      { name: 'AuctionService', Reference: AuctionService, protocol, checksOnlyResponses: true },
      onFallback,
    ),
};
