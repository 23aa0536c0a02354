/**
 * Ana and Ben bid for paintings. The first bid opens an auction, and each
 * higher bid moves its deadline. This service works in a demo, but in
 * production it has sold paintings too early, too late and not at all. Fix it.
 *
 * ```text
 * 1000 ms  Ana bids €90    accepted, and the deadline is 1300 ms
 * 1290 ms  Ben bids €100   accepted, and the deadline is 1590 ms
 * 1590 ms  the service announces: sold to Ben for €100
 * ```
 *
 * - The deadline decides which bids count. A higher bid that's logged before it
 *   is accepted. A bid that's logged at the deadline or later is rejected.
 * - No sale is announced before its deadline.
 * - Every sale is announced exactly once, and promptly. If the timers are on
 *   time, that's within 100 ms of its deadline. This also holds under
 *   back-pressure, and on a follower that takes over.
 */
import type {
  ClientSession,
  Cluster,
  ClusteredService,
  DirectBuffer,
} from '#course/aeron';
import {
  announceSale,
  decodeBid,
  sendResponse,
  type Bid,
} from '#course/aeron-services';

export const EXTENSION_MS = 300;

interface Auction {
  winnerId: number;
  price: number;
  deadline: number;
  isSold: boolean;
}

export class AuctionHouse implements ClusteredService {
  private auctions = new Map<number, Auction>();
  private cluster!: Cluster;

  onStart(cluster: Cluster): void {
    this.cluster = cluster;
  }

  onSessionMessage(
    session: ClientSession,
    timestamp: number,
    buffer: DirectBuffer,
    offset: number,
  ): void {
    const bid = decodeBid(buffer, offset);
    sendResponse(this.cluster, session, bid, this.placeBid(bid, timestamp));
  }

  /** @returns whether the bid is accepted */
  private placeBid(bid: Bid, timestamp: number): boolean {
    // BEGIN SOLUTION: accept a higher bid that is in time, and move the deadline
    const { auctionId, bidderId: winnerId, price } = bid;
    const auction = this.auctions.get(auctionId);
    // Cluster time can go backward, so the deadline alone can reopen a sale.
    if (auction && auction.isSold) return false;
    // The timer can be late, so an unsold auction can be past its deadline.
    if (auction && timestamp >= auction.deadline) return false;
    if (auction && price <= auction.price) return false;
    const deadline = timestamp + EXTENSION_MS;
    this.auctions.set(auctionId, { winnerId, price, deadline, isSold: false });
    while (!this.cluster.scheduleTimer(auctionId, deadline)) {
      this.cluster.idleStrategy.idle();
    }
    return true;
    // END SOLUTION
  }

  /** A timer's correlation ID is the ID of its auction. */
  onTimerEvent(correlationId: number, timestamp: number): void {
    // BEGIN SOLUTION: announce the sale if it is due
    const auction = this.auctions.get(correlationId);
    if (!auction || auction.isSold) return;
    if (timestamp < auction.deadline) {
      // This event is for an earlier deadline, and can remove the moved timer.
      while (!this.cluster.scheduleTimer(correlationId, auction.deadline)) {
        this.cluster.idleStrategy.idle();
      }
      return;
    }
    auction.isSold = true;
    announceSale(this.cluster, correlationId, auction.winnerId, auction.price);
    // END SOLUTION
  }

  // Nobody takes a snapshot in this exercise.
  onTakeSnapshot(): void {}
  onSessionOpen(): void {}
  onSessionClose(): void {}
  onRoleChange(): void {}
  onTerminate(): void {}
}
