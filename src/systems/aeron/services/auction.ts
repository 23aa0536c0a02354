import type { DirectBuffer } from '../buffer.ts';
import type { ClientMessageCodec } from '../client.ts';
import type { Application } from '../cluster.ts';
import type { ClientSession, Cluster, ClusteredService, ExclusivePublication, Image } from '../service.ts';
import { loadLongs, putLongs, readLongs, saveLongs, sendLongs } from './longs.ts';

/** The business logic, independent of the cluster. */
class Auction {
  bestPrice = 0;
  currentWinningCustomerId = -1;
  /** The timestamp of the best bid. */
  bestBidAt = 0;

  /** @returns whether the bid has won */
  attemptBid(price: number, customerId: number, timestamp: number): boolean {
    if (price <= this.bestPrice) return false;
    this.bestPrice = price;
    this.currentWinningCustomerId = customerId;
    this.bestBidAt = timestamp;
    return true;
  }
}

export class AuctionClusteredService implements ClusteredService {
  private readonly auction = new Auction();
  private cluster!: Cluster;

  onStart(cluster: Cluster, snapshotImage: Image | null): void {
    this.cluster = cluster;
    for (const [currentWinningCustomerId, bestPrice, bestBidAt] of loadLongs(snapshotImage))
      Object.assign(this.auction, { currentWinningCustomerId, bestPrice, bestBidAt });
  }

  /**
   * A bid has three longs: correlation ID, customer and price. The response has the correlation ID, the best bid, and a
   * byte that is 1 if this bid won and 0 otherwise.
   */
  onSessionMessage(
    session: ClientSession | null,
    timestamp: number,
    buffer: DirectBuffer,
    offset: number,
    length: number,
  ): void {
    const [correlationId, customerId, price] = readLongs(buffer, offset, length);
    if (price === undefined) return;
    const hasWon = this.auction.attemptBid(price, customerId!, timestamp);
    if (session !== null)
      sendLongs(this.cluster, session, [correlationId!, ...this.bestBid()], Number(hasWon));
  }

  onTakeSnapshot(snapshotPublication: ExclusivePublication): void {
    saveLongs(this.cluster, snapshotPublication, this.bestBid());
  }

  private bestBid(): number[] {
    const { currentWinningCustomerId, bestPrice, bestBidAt } = this.auction;
    return [currentWinningCustomerId, bestPrice, bestBidAt];
  }

  onSessionOpen(): void {}
  onSessionClose(): void {}
  onTimerEvent(): void {}
  onRoleChange(): void {}
  onTerminate(): void {}
}

/**
 * Requests as text: `bid 110 by 7`. Bids and responses are encoded as longs: correlation ID, customer and
 * price.
 */
export const auctionProtocol: ClientMessageCodec = {
  encode(text, correlationId, buffer) {
    const [, price, customer] = /^bid (\d+) by (\d+)$/.exec(text) ?? [];
    if (price === undefined || customer === undefined)
      throw new Error(`“${text}” is not a bid. Write: bid 110 by 7`);
    return putLongs(buffer, [correlationId, Number(customer), Number(price)]);
  },
  /** A response can have more fields. Its last byte is 1 if the bid was accepted. */
  decode(buffer, length) {
    const status = buffer.getByte(length - 1) === 1 ? 'accepted' : 'refused';
    return {
      correlationId: buffer.getLong(0),
      text: `${status}, best is ${buffer.getLong(16)} by ${buffer.getLong(8)}`,
    };
  },
};

/** One auction that never ends. */
export const auction: Application = {
  service: () => new AuctionClusteredService(),
  protocol: auctionProtocol,
};
