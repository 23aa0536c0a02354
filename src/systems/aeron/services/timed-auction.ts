import { AuctionHouse } from '#solution/aeron-cluster/auction-timers';
import type { DirectBuffer } from '../buffer.ts';
import type { ClientMessageCodec } from '../client.ts';
import type { Application } from '../cluster.ts';

const forms: readonly (readonly [RegExp, (...numbers: readonly number[]) => readonly number[]])[] = [
  [/^open (\d+) for (\d+)ms$/, (auction, duration) => [1, auction!, duration!]],
  [/^bid (\d+) by (\d+) in (\d+)$/, (price, customer, auction) => [2, auction!, price!, customer!]],
  [/^withdraw (\d+)$/, (auction) => [3, auction!]],
];

/** Requests as text. In the log they are longs: correlation id, kind, auction, and up to two more. */
export const timedAuctionProtocol: ClientMessageCodec = {
  encode(text, correlationId, buffer) {
    const [form, longsOf] = forms.find(([form]) => form.test(text)) ?? [];
    if (!form)
      throw new Error(
        `“${text}” is not an auction command. Write: open 1 for 500ms, or: bid 110 by 7 in 1, or: withdraw 1`,
      );
    const longs = [correlationId, ...longsOf!(...form.exec(text)!.slice(1).map(Number))];
    longs.forEach((long, at) => buffer.putLong(8 * at, long));
    return 8 * longs.length;
  },
  decode(buffer) {
    const [correlationId = 0, isDone, ...auction] = readLongs(buffer, 7);
    const text = formatAuction(auction);
    return correlationId < 0
      ? { correlationId: null, words: text }
      : { correlationId, words: `${isDone ? 'done' : 'refused'}, ${text}` };
  },
};

function formatAuction([id, isOpen, deadline, price, winner]: readonly number[]): string {
  if (deadline === 0) return `there is no auction ${id}`;
  const best = price ? `${price} by ${winner}` : 'no bid';
  if (isOpen) return `auction ${id} ends at ${deadline}, ${best}`;
  return price ? `auction ${id} is sold for ${best}` : `auction ${id} is over, ${best}`;
}

const readLongs = (buffer: DirectBuffer, count: number): readonly number[] =>
  Array.from({ length: count }, (_, at) => buffer.getLong(8 * at));

/** Auctions that a timer of the cluster ends: the reference solution of the exercise. */
export const timedAuction: Application = {
  service: () => new AuctionHouse(),
  protocol: timedAuctionProtocol,
};
