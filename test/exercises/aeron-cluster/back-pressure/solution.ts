/**
 * Ana bids €120 and gets no response, because Ben's client has frozen and its
 * buffer is full. Fix this auction so that one client can't block the others.
 * Treat `ADMIN_ACTION` like a full buffer.
 *
 * ```text
 * Ben bids 1,000 times   every offer returns BACK_PRESSURED
 * Ana bids €120          she gets her response without a long wait
 * ```
 *
 * - A briefly slow client still gets its response. Its buffer has room again
 *   once the service has idled twice.
 * - No client holds up the others. One that has stopped reading or has
 *   disconnected costs at most 100 idles in total, however many bids it sent.
 * - A frozen client is disconnected. If you give up on a full buffer, close the
 *   session, so that its client knows to reconnect and retry.
 * - Every bid counts on every member, whatever happens to its response.
 */
import {
  ADMIN_ACTION,
  BACK_PRESSURED,
  ExpandableArrayBuffer,
  type ClientSession,
  type Cluster,
  type ClusteredService,
  type DirectBuffer,
} from '#course/aeron';

export class AuctionService implements ClusteredService {
  private response = new ExpandableArrayBuffer();
  private cluster!: Cluster;
  private winnerId = 0;
  private winningPrice = 0;

  onStart(cluster: Cluster): void {
    this.cluster = cluster;
  }

  onSessionMessage(
    session: ClientSession,
    _timestamp: number,
    buffer: DirectBuffer,
    offset: number,
  ): void {
    const correlationId = buffer.getLong(offset);
    const bidderId = buffer.getLong(offset + 8);
    const price = buffer.getLong(offset + 16);
    if (price > this.winningPrice) {
      this.winnerId = bidderId;
      this.winningPrice = price;
    }
    this.response.putLong(0, correlationId);
    this.response.putLong(8, this.winnerId);
    this.response.putLong(16, this.winningPrice);
    this.sendResponse(session);
  }

  private sendResponse(session: ClientSession): void {
    // BEGIN SOLUTION: offer the response without blocking the other clients
    // The close joins the log behind the bids that this client has sent.
    if (session.isClosing) return;
    for (let attempt = 1; attempt <= 3; attempt++) {
      const result = session.offer(this.response, 0, 24);
      if (result !== BACK_PRESSURED && result !== ADMIN_ACTION) return;
      this.cluster.idleStrategy.idle();
    }
    session.close();
    // END SOLUTION
  }

  onSessionOpen(): void {}
  onSessionClose(): void {}
  onRoleChange(): void {}
  onTimerEvent(): void {}
  onTakeSnapshot(): void {}
  onTerminate(): void {}
}
