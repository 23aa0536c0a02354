/** The cluster of the live diagram in which `aeron-cluster/first-service` runs. */
import { AuctionService, CLOSING_TIME } from '#solution/aeron-cluster/first-service';
import { bufferOf } from '../buffer.ts';
import { clusterSystem, type ClusterSystem } from '../cluster.ts';
import type { AeronMemberState } from '../consensus/state.ts';
import type { ClientSession, ClusteredService } from '../service.ts';
import { bidProtocol } from './bid-protocol.ts';

const priceOffset = 16;

interface ObservedService extends ClusteredService {
  bestPrice: number | null;
}

/** A solution can keep its state in any form, so this records the price in each response, even on a follower. */
function observe(service: ClusteredService): ObservedService {
  return {
    bestPrice: 0,
    onSessionMessage(session, ...message) {
      this.bestPrice = null;
      const offer: ClientSession['offer'] = (buffer, offset, length) => {
        if (length >= priceOffset + 8) this.bestPrice = buffer.getLong(offset + priceOffset);
        return session!.offer(buffer, offset, length);
      };
      service.onSessionMessage(session && { ...session, offer }, ...message);
    },
    onStart: (...args) => service.onStart(...args),
    onRoleChange: (...args) => service.onRoleChange(...args),
    onNewLeadershipTermEvent: (...args) => service.onNewLeadershipTermEvent?.(...args),
    onSessionOpen: (...args) => service.onSessionOpen(...args),
    onSessionClose: (...args) => service.onSessionClose(...args),
    onTimerEvent: (...args) => service.onTimerEvent(...args),
    onTakeSnapshot: (...args) => service.onTakeSnapshot(...args),
    onTerminate: (...args) => service.onTerminate(...args),
  };
}

/** Three members and a client, whose users repeat a bid that gets no response. */
export const observedAuctionSystem = (
  service: () => ClusteredService = () => new AuctionService(),
): ClusterSystem => ({
  ...clusterSystem({ service: () => observe(service()), protocol: bidProtocol }, { retries: true }),
  clients: { retryAfter: 900, retriesSameNode: true, maxAttempts: 100 },
});

/** In euros, from the service's response to the last bid: 0 before any bid, and null if it offered no response. */
export const bestPriceOf = ({ service }: AeronMemberState): number | null =>
  service ? (service as ObservedService).bestPrice : 0;

/** The bids that a member's service has applied, in order. A late one was logged after the auction closed. */
export const appliedBids = ({ log, commitPosition }: AeronMemberState) =>
  log.flatMap((entry) =>
    entry.kind === 'SessionMessage' && entry.position <= commitPosition
      ? { price: bufferOf(entry.payload.bytes).getLong(priceOffset), isLate: entry.timestamp >= CLOSING_TIME }
      : [],
  );

/** Describes a member's response that contradicts the bids that it has applied. */
export function findPriceMismatch(member: AeronMemberState): string | undefined {
  const expected = Math.max(0, ...appliedBids(member).map(({ price, isLate }) => (isLate ? 0 : price)));
  const actual = bestPriceOf(member);
  if (actual === null || actual === expected) return undefined;
  return `Member ${member.memberId}’s service says that the best bid is €${actual}, but by its log it’s €${expected}.`;
}
