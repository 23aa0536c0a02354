import { describe, expect, it } from 'vitest';
import { ExpandableArrayBuffer } from '../buffer.ts';
import { runCluster } from '../testing.ts';
import { auction, auctionProtocol } from './auction.ts';

const bids = (...words: readonly string[]) =>
  runCluster(auction, [
    ...words.map((bid, nth) => `at ${500 + 50 * nth}ms client ana sends "${bid}" to client`),
    'until 1s',
  ]).responses;

describe('an auction', () => {
  it('is led by the highest bid, or by the first of several equal ones', () => {
    expect(bids('bid 110 by 7', 'bid 110 by 8', 'bid 111 by 8')).toEqual([
      'accepted, best is 110 by 7',
      'refused, best is 110 by 7',
      'accepted, best is 111 by 8',
    ]);
  });

  it('rejects a bid of 0', () => {
    expect(bids('bid 0 by 7')).toEqual(['refused, best is 0 by -1']);
  });

  it('shows a valid request if it cannot read one', () => {
    expect(() => auctionProtocol.encode('bid much', 1, new ExpandableArrayBuffer())).toThrow(
      '“bid much” is not a bid. Write: bid 110 by 7',
    );
  });
});
