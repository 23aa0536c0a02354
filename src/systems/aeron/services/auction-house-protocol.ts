/** The messages of the exercise `aeron-cluster/auction-timers`, so that its file has only the deadlines. */
import type { DirectBuffer } from '../buffer.ts';
import type { ClientMessageCodec } from '../client.ts';
import type { ClientSession, Cluster } from '../service.ts';
import { nameOf, customerNames } from './bid-protocol.ts';
import { putLongs, sendLongs } from './longs.ts';

export interface Bid {
  correlationId: number;
  auctionId: number;
  bidderId: number;
  price: number;
}

/** In place of a correlation ID, in a message that isn't a response. */
const announcementId = -1;

export const decodeBid = (buffer: DirectBuffer, offset: number): Bid => ({
  correlationId: buffer.getLong(offset),
  auctionId: buffer.getLong(offset + 8),
  bidderId: buffer.getLong(offset + 16),
  price: buffer.getLong(offset + 24),
});

/** Tells a bidder whether the bid was accepted. Never blocks. */
export const sendResponse = (cluster: Cluster, session: ClientSession, bid: Bid, accepted: boolean): void =>
  sendLongs(cluster, session, [bid.correlationId, Number(accepted)]);

/** Tells every session who has won an auction. Never blocks. */
export function announceSale(cluster: Cluster, auctionId: number, winnerId: number, price: number): void {
  for (const session of cluster.clientSessions())
    sendLongs(cluster, session, [announcementId, auctionId, winnerId, price]);
}

/** A request is `Ana 90 in 1`, a response is `accepted` or `rejected`, and an announcement is `auction 1 is sold to …`. */
export const auctionHouseProtocol: ClientMessageCodec = {
  encode(text, correlationId, buffer) {
    const [name = '', price, , auctionId] = text.split(' ');
    return putLongs(buffer, [correlationId, Number(auctionId), customerNames.indexOf(name), Number(price)]);
  },
  decode(buffer) {
    const longAt = (index: number) => buffer.getLong(8 * index);
    return longAt(0) === announcementId
      ? {
          correlationId: null,
          text: `auction ${longAt(1)} is sold to ${nameOf(longAt(2))} for €${longAt(3)}`,
        }
      : { correlationId: longAt(0), text: longAt(1) === 1 ? 'accepted' : 'rejected' };
  },
};
