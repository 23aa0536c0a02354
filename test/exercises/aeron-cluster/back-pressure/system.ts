import { WorldError } from '#course/sim';
import { AuctionService } from '#solution/aeron-cluster/back-pressure';
import { BACK_PRESSURED, type ClientSession, type Cluster, type ClusteredService } from '#course/aeron';
import { bidProtocol as protocol } from '#systems/aeron/services/bid-protocol';
import type { ExerciseSystem } from '#systems/harness/exercise-system';
import { memberFaults, clusteredServiceSystem } from '#systems/harness/aeron-cluster/service';

export const system: ExerciseSystem = {
  about: 'Three members run your auction. Ben’s client, c2, reads nothing until it has reconnected.',
  scenario: `seed 1
latency 1ms to 15ms
at 600ms client ana sends Ana 90 to c1
at 700ms client ben sends Ben 100 to c2
at 800ms client ana sends Ana 120 to c1
at 2500ms client ben sends Ben 110 to c2
until 9s`,
  faults: [memberFaults.crashEach, memberFaults.lossy],
  build: (own, onFallback) =>
    clusteredServiceSystem(
      own,
      {
        name: 'AuctionService',
        Reference: AuctionService,
        protocol,
        refusals: 1,
        checksOnlyResponses: true,
        instrument: freezeFirstSessionOfBen,
      },
      onFallback,
    ),
};

function freezeFirstSessionOfBen(service: ClusteredService): void {
  const { onStart, onSessionMessage } = service;
  let cluster: Cluster;
  service.onStart = (...values) => {
    [cluster] = values;
    onStart.apply(service, values);
  };
  service.onSessionMessage = (session, ...rest) => {
    // The two clients open sessions 1 and 2 at startup, in either order.
    const isFrozen = cluster.role === 'LEADER' && session?.responseChannel === 'c2' && session.id <= 2;
    onSessionMessage.call(service, isFrozen ? withFullBuffer(session) : session, ...rest);
  };
}

function withFullBuffer(session: ClientSession): ClientSession {
  let attempts = 0;
  const offer = () => {
    if (++attempts < 5_000) return BACK_PRESSURED;
    throw new WorldError(
      `Nobody else can bid: the leader has offered one response to Ben ${attempts} times, and is still trying.`,
    );
  };
  return Object.create(session, { offer: { value: offer } }) as ClientSession;
}
