import { describe, expect, it } from 'vitest';
import { checkDeterminism } from '../determinism-check.ts';
import { runCluster } from '../testing.ts';
import { EXTENSION_MS, timedAuction, timedAuctionProtocol } from './timed-auction.ts';
import { ExpandableArrayBuffer } from '../buffer.ts';

const requestLine = (at: number, text: string) => `at ${at}ms client ana sends "${text}" to client`;
const notifications = ({ notes }: ReturnType<typeof runCluster>) =>
  notes.filter((text) => text.startsWith('client: receives'));

describe('an auction that ends by a timer', () => {
  it('accepts bids until its deadline, and notifies every session of the result', () => {
    const run = runCluster(timedAuction, [
      requestLine(400, 'open 1 for 600ms'),
      requestLine(450, 'bid 110 by 7 in 1'),
      requestLine(500, 'bid 105 by 8 in 1'),
      requestLine(1_100, 'bid 120 by 8 in 1'),
      'until 1300ms',
    ]);
    expect(run.responses).toEqual([
      'done, auction 1 ends at 1020, no bid',
      'done, auction 1 ends at 1020, 110 by 7',
      'refused, auction 1 ends at 1020, 110 by 7',
      'refused, auction 1 is sold for 110 by 7',
    ]);
    expect(notifications(run)).toEqual(['client: receives: auction 1 is sold for 110 by 7']);
  });

  it('continues after a late bid, so that others can outbid it', () => {
    const run = runCluster(timedAuction, [
      requestLine(400, 'open 1 for 300ms'),
      requestLine(650, 'bid 110 by 7 in 1'),
      'until 1200ms',
    ]);
    expect(run.responses[1]).toBe(`done, auction 1 ends at ${670 + EXTENSION_MS}, 110 by 7`);
    const timers = run.members[0]!.log.filter(({ kind }) => kind === 'TimerEvent');
    expect(timers).toMatchObject([{ timestamp: 670 + EXTENSION_MS }]);
    expect(notifications(run)).toHaveLength(1);
  });

  it('does not end when a timer fires that a late bid has moved too late', () => {
    // The timer event of 720 ms is already in the log when the bid before it is applied.
    const run = runCluster(timedAuction, [
      requestLine(400, 'open 1 for 300ms'),
      requestLine(690, 'bid 110 by 7 in 1'),
      'until 1300ms',
    ]);
    const timers = run.members[0]!.log.filter(({ kind }) => kind === 'TimerEvent');
    expect(timers).toMatchObject([{ timestamp: 720 }, { timestamp: 710 + EXTENSION_MS }]);
    expect(notifications(run)).toEqual(['client: receives: auction 1 is sold for 110 by 7']);
  });

  it('has no winner after it is canceled, and cannot be opened again', () => {
    const run = runCluster(timedAuction, [
      requestLine(400, 'open 1 for 300ms'),
      requestLine(500, 'withdraw 1'),
      requestLine(550, 'open 1 for 300ms'),
      requestLine(560, 'bid 110 by 7 in 1'),
      requestLine(570, 'bid 110 by 7 in 2'),
      'until 1200ms',
    ]);
    expect(run.responses.slice(1)).toEqual([
      'done, auction 1 is over, no bid',
      'refused, auction 1 is over, no bid',
      'refused, auction 1 is over, no bid',
      'refused, there is no auction 2',
    ]);
    expect(notifications(run)).toEqual([]);
  });

  it.each([1, 2, 3])(
    'passes the determinism check (seed %i): its snapshot contains everything that its timers need',
    (seed) => {
      const requests = [
        'open 1 for 5000ms',
        'bid 10 by 7 in 1',
        'open 2 for 400ms',
        'bid 20 by 8 in 2',
        'bid 11 by 8 in 1',
        'withdraw 1',
      ];
      const { violation, responses } = checkDeterminism(timedAuction, {
        requests,
        seed,
        rejections: seed % 2,
      });
      expect(violation).toBeNull();
      expect(responses).toHaveLength(requests.length);
    },
  );

  it('shows valid requests if it cannot read one', () => {
    expect(() => timedAuctionProtocol.encode('sell 1', 1, new ExpandableArrayBuffer())).toThrow(
      '“sell 1” is not an auction command. Write: open 1 for 500ms, or: bid 110 by 7 in 1, or: withdraw 1',
    );
  });
});
