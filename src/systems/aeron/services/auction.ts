import { AuctionClusteredService } from '#solution/aeron-cluster/auction-service';
import type { ClientMessageCodec } from '../client.ts';
import type { Application } from '../cluster.ts';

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

/** One auction that never ends: the reference solution of the exercise. */
export const auction: Application = {
  service: () => new AuctionClusteredService(),
  protocol: auctionProtocol,
};
