import { ExpandableArrayBuffer, type DirectBuffer } from '../buffer.ts';
import type { ClientMessageCodec } from '../client.ts';
import type { Application } from '../cluster.ts';
import {
  ADMIN_ACTION,
  BACK_PRESSURED,
  type ClientSession,
  type Cluster,
  type ClusteredService,
  type ExclusivePublication,
  type Header,
  type Image,
} from '../service.ts';

/** A bid: three longs. */
const CORRELATION_ID_OFFSET = 0;
const CUSTOMER_ID_OFFSET = 8;
const PRICE_OFFSET = 16;
const BID_MESSAGE_LENGTH = 24;

/**
 * A response: the request's correlation ID, the best bid's customer, price and
 * timestamp, and a byte that is 1 if this bid won and 0 otherwise.
 */
const SINCE_OFFSET = 24;
const BID_SUCCEEDED_OFFSET = 32;
const EGRESS_MESSAGE_LENGTH = 33;

/** How many times a response is offered before it is dropped. */
const MAX_ATTEMPTS = 3;

/** The business logic, independent of the cluster. */
class Auction {
  bestPrice = 0;
  currentWinningCustomerId = -1;
  /** The timestamp of the best bid. */
  since = 0;

  /** @returns whether the bid has won */
  attemptBid(price: number, customerId: number, timestamp: number): boolean {
    if (price <= this.bestPrice) return false;
    this.bestPrice = price;
    this.currentWinningCustomerId = customerId;
    this.since = timestamp;
    return true;
  }
}

export class AuctionClusteredService implements ClusteredService {
  private readonly auction = new Auction();
  private readonly egressBuffer = new ExpandableArrayBuffer();
  private readonly snapshotBuffer = new ExpandableArrayBuffer();
  private cluster!: Cluster;

  onStart(cluster: Cluster, snapshotImage: Image | null): void {
    this.cluster = cluster;
    if (snapshotImage !== null) this.loadSnapshot(snapshotImage);
  }

  onSessionMessage(
    session: ClientSession | null,
    timestamp: number,
    buffer: DirectBuffer,
    offset: number,
    length: number,
    _header: Header,
  ): void {
    if (length < BID_MESSAGE_LENGTH) return;
    const correlationId = buffer.getLong(offset + CORRELATION_ID_OFFSET);
    const customerId = buffer.getLong(offset + CUSTOMER_ID_OFFSET);
    const price = buffer.getLong(offset + PRICE_OFFSET);
    const hasWon = this.auction.attemptBid(price, customerId, timestamp);
    if (session !== null) this.answer(session, correlationId, hasWon);
  }

  private answer(session: ClientSession, correlationId: number, hasWon: boolean): void {
    const { egressBuffer, auction } = this;
    egressBuffer.putLong(CORRELATION_ID_OFFSET, correlationId);
    egressBuffer.putLong(CUSTOMER_ID_OFFSET, auction.currentWinningCustomerId);
    egressBuffer.putLong(PRICE_OFFSET, auction.bestPrice);
    egressBuffer.putLong(SINCE_OFFSET, auction.since);
    egressBuffer.putByte(BID_SUCCEEDED_OFFSET, hasWon ? 1 : 0);
    this.cluster.idleStrategy.reset();
    for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
      const result = session.offer(egressBuffer, 0, EGRESS_MESSAGE_LENGTH);
      if (result !== BACK_PRESSURED && result !== ADMIN_ACTION) return;
      this.cluster.idleStrategy.idle();
    }
  }

  onTakeSnapshot(snapshotPublication: ExclusivePublication): void {
    const { snapshotBuffer, auction } = this;
    snapshotBuffer.putLong(0, auction.currentWinningCustomerId);
    snapshotBuffer.putLong(8, auction.bestPrice);
    snapshotBuffer.putLong(16, auction.since);
    const offer = () => snapshotPublication.offer(snapshotBuffer, 0, 24);
    if (this.untilTaken(offer) < 0) throw new Error('No snapshot was written.');
  }

  /**
   * Retries without a limit, so use it only for snapshots.
   *
   * @returns what the last call of `offer` returned
   */
  private untilTaken(offer: () => number): number {
    const { idleStrategy } = this.cluster;
    idleStrategy.reset();
    for (;;) {
      const result = offer();
      if (result !== BACK_PRESSURED && result !== ADMIN_ACTION) return result;
      idleStrategy.idle();
    }
  }

  private loadSnapshot(snapshotImage: Image): void {
    const { auction, cluster } = this;
    while (!snapshotImage.isEndOfStream) {
      const fragments = snapshotImage.poll((buffer, offset) => {
        auction.currentWinningCustomerId = buffer.getLong(offset);
        auction.bestPrice = buffer.getLong(offset + 8);
        auction.since = buffer.getLong(offset + 16);
      }, 1);
      cluster.idleStrategy.idle(fragments);
    }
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
    [correlationId, Number(customer), Number(price)].forEach((long, at) => buffer.putLong(8 * at, long));
    return 24;
  },
  /** A response can have more fields. Its last byte is 1 if the bid was accepted. */
  decode(buffer, length) {
    const verdict = buffer.getByte(length - 1) === 1 ? 'accepted' : 'refused';
    return {
      correlationId: buffer.getLong(0),
      words: `${verdict}, best is ${buffer.getLong(16)} by ${buffer.getLong(8)}`,
    };
  },
};

/** One auction that never ends. */
export const auction: Application = {
  service: () => new AuctionClusteredService(),
  protocol: auctionProtocol,
};
