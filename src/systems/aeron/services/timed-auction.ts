import type { DirectBuffer } from '../buffer.ts';
import type { ClientMessageCodec } from '../client.ts';
import type { Application } from '../cluster.ts';
import type { ClientSession, Cluster, ClusteredService, ExclusivePublication, Image } from '../service.ts';
import { loadLongs, putLongs, readLongs, saveLongs, sendLongs } from './longs.ts';

/** In milliseconds, like all times in this file. */
export const EXTENSION_MS = 300;

/** The request types, stored in a request's second long. */
const OPEN = 1;
const BID = 2;
const WITHDRAW = 3;

interface Auction {
  readonly isOpen: boolean;
  readonly deadline: number;
  /** 0 before the first bid. */
  readonly bestPrice: number;
  /** The customer with the highest bid; -1 before the first bid. */
  readonly winner: number;
}

class AuctionHouse implements ClusteredService {
  /** By ID. An auction that is over stays here. */
  private readonly auctions = new Map<number, Auction>();
  private cluster!: Cluster;

  /** @returns false if there is, or was, an auction with this ID */
  private open(id: number, duration: number, timestamp: number): boolean {
    if (this.auctions.has(id)) return false;
    const deadline = timestamp + duration;
    this.auctions.set(id, { isOpen: true, deadline, bestPrice: 0, winner: -1 });
    this.schedule(id, deadline);
    return true;
  }

  /** @returns whether the bid was accepted */
  private bid(id: number, price: number, customerId: number, timestamp: number): boolean {
    const auction = this.findOpenAuction(id, timestamp);
    if (!auction || price <= auction.bestPrice) return false;
    const deadline = Math.max(auction.deadline, timestamp + EXTENSION_MS);
    const bestBid = { bestPrice: price, winner: customerId };
    this.auctions.set(id, { ...auction, ...bestBid, deadline });
    if (deadline !== auction.deadline) this.schedule(id, deadline);
    return true;
  }

  /** @returns whether the auction has been withdrawn */
  private withdraw(id: number, timestamp: number): boolean {
    const auction = this.findOpenAuction(id, timestamp);
    if (!auction) return false;
    const noBid = { bestPrice: 0, winner: -1 };
    this.auctions.set(id, { ...auction, ...noBid, isOpen: false });
    while (!this.cluster.cancelTimer(id)) this.cluster.idleStrategy.idle();
    return true;
  }

  /** The auction, if it accepts bids at that time. */
  private findOpenAuction(id: number, timestamp: number): Auction | undefined {
    const auction = this.auctions.get(id);
    return auction?.isOpen && timestamp < auction.deadline ? auction : undefined;
  }

  private schedule(id: number, deadline: number): void {
    while (!this.cluster.scheduleTimer(id, deadline)) this.cluster.idleStrategy.idle();
  }

  onTimerEvent(correlationId: number, timestamp: number): void {
    const auction = this.auctions.get(correlationId);
    if (!auction?.isOpen) return;
    if (timestamp < auction.deadline) {
      this.schedule(correlationId, auction.deadline);
      return;
    }
    this.auctions.set(correlationId, { ...auction, isOpen: false });
    this.broadcastStatus(correlationId);
  }

  /** Tells every session the state of the auction. */
  private broadcastStatus(id: number): void {
    for (const session of this.cluster.clientSessions()) this.sendStatus(session, -1, true, id);
  }

  onStart(cluster: Cluster, snapshotImage: Image | null): void {
    this.cluster = cluster;
    for (const [id = 0, open, deadline = 0, bestPrice = 0, winner = -1] of loadLongs(snapshotImage))
      this.auctions.set(id, { isOpen: open === 1, deadline, bestPrice, winner });
  }

  onSessionMessage(
    session: ClientSession | null,
    timestamp: number,
    buffer: DirectBuffer,
    offset: number,
    length: number,
  ): void {
    const [correlationId, kind, id, ...args] = readLongs(buffer, offset, length);
    if (correlationId === undefined || id === undefined) return;
    const [amount = 0, customerId = 0] = args;
    let ok = false;
    if (kind === OPEN) ok = this.open(id, amount, timestamp);
    if (kind === BID) ok = this.bid(id, amount, customerId, timestamp);
    if (kind === WITHDRAW) ok = this.withdraw(id, timestamp);
    if (session !== null) this.sendStatus(session, correlationId, ok, id);
  }

  /**
   * Sends the correlation ID, 1 for success, and the auction: its ID, 1 if it's
   * open, its deadline, best price and winner.
   */
  private sendStatus(session: ClientSession, correlationId: number, ok: boolean, id: number): void {
    sendLongs(this.cluster, session, [correlationId, ok ? 1 : 0, ...this.longsOf(id)]);
  }

  private longsOf(id: number): number[] {
    const auction = this.auctions.get(id);
    if (!auction) return [id, 0, 0, 0, -1];
    const { isOpen, deadline, bestPrice, winner } = auction;
    return [id, isOpen ? 1 : 0, deadline, bestPrice, winner];
  }

  onTakeSnapshot(snapshotPublication: ExclusivePublication): void {
    for (const id of this.auctions.keys()) saveLongs(this.cluster, snapshotPublication, this.longsOf(id));
  }

  onSessionOpen(): void {}
  onSessionClose(): void {}
  onRoleChange(): void {}
  onTerminate(): void {}
}

const requestFormats: readonly (readonly [RegExp, (...numbers: readonly number[]) => readonly number[]])[] = [
  [/^open (\d+) for (\d+)ms$/, (auction, duration) => [1, auction!, duration!]],
  [/^bid (\d+) by (\d+) in (\d+)$/, (price, customer, auction) => [2, auction!, price!, customer!]],
  [/^withdraw (\d+)$/, (auction) => [3, auction!]],
];

/** Requests as text. In the log they are longs: correlation id, kind, auction, and up to two more. */
export const timedAuctionProtocol: ClientMessageCodec = {
  encode(text, correlationId, buffer) {
    const [pattern, longsOf] = requestFormats.find(([pattern]) => pattern.test(text)) ?? [];
    if (!pattern)
      throw new Error(
        `“${text}” is not an auction command. Write: open 1 for 500ms, or: bid 110 by 7 in 1, or: withdraw 1`,
      );
    return putLongs(buffer, [correlationId, ...longsOf!(...pattern.exec(text)!.slice(1).map(Number))]);
  },
  decode(buffer) {
    const [correlationId = 0, ok, ...auction] = readLongs(buffer, 0, 7 * 8);
    const text = formatAuction(auction);
    return correlationId < 0
      ? { correlationId: null, text }
      : { correlationId, text: `${ok ? 'done' : 'refused'}, ${text}` };
  },
};

function formatAuction([id, isOpen, deadline, price, winner]: readonly number[]): string {
  if (deadline === 0) return `there is no auction ${id}`;
  const best = price ? `${price} by ${winner}` : 'no bid';
  if (isOpen) return `auction ${id} ends at ${deadline}, ${best}`;
  return price ? `auction ${id} is sold for ${best}` : `auction ${id} is over, ${best}`;
}

/** Auctions that are closed by cluster timers. */
export const timedAuction: Application = {
  service: () => new AuctionHouse(),
  protocol: timedAuctionProtocol,
};
