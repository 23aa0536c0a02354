import { describe, expect, it } from 'vitest';
import { auction } from './services/auction.ts';
import { runCluster } from './testing.ts';

const bid = 'at 600ms client ana sends "bid 110 by 7" to client';
/** The leader applies the bid, but crashes before it sends the response. */
const replyLost = [bid, 'at 625ms crash m0 before send', 'until 1500ms'];

describe('a client whose reply was lost with the leader', () => {
  it('waits forever if it does not retry, although its bid was applied', () => {
    const { responses, members } = runCluster(auction, replyLost);
    expect(responses).toEqual([]);
    expect(members[1]!.service).toMatchObject({ auction: { bestPrice: 110, currentWinningCustomerId: 7 } });
  });

  it('retries, and is rejected by a service that does not recognize the repeated bid', () => {
    const { responses, members } = runCluster(auction, replyLost, { retries: true });
    expect(responses).toEqual(['refused, best is 110 by 7']);
    expect(members[1]!.log.filter(({ kind }) => kind === 'SessionMessage')).toHaveLength(2);
  });

  it('retries at the new leader, with the same correlation id', () => {
    const { sent } = runCluster(auction, replyLost, { retries: true });
    const [first, second] = sent('SessionMessage');
    expect([first!.to, second!.to]).toEqual(['m0', 'm2']);
    expect(second!.message).toMatchObject({ leadershipTermId: 1, payload: first!.message.payload });
  });
});

describe('a client', () => {
  it('sends requests that arrived before its session as soon as the session is open', () => {
    const { responses, sent } = runCluster(auction, [
      'at 10ms client ana sends "bid 110 by 7" to client',
      'until 600ms',
    ]);
    expect(responses).toEqual(['accepted, best is 110 by 7']);
    expect(sent('SessionMessage')).toHaveLength(1);
  });

  it('tries the next member when one does not respond', () => {
    const { sent } = runCluster(auction, ['at 0ms stop m0', 'at 0ms stop m1', 'until 700ms']);
    expect(sent('SessionConnectRequest').map(({ to }) => to)).toEqual(['m0', 'm1', 'm2']);
  });

  it('opens a new session if its own was closed while it was cut off', () => {
    const { members, notes } = runCluster(auction, [
      'at 500ms partition client | m0 m1 m2',
      'at 2s heal everything',
      'until 2600ms',
    ]);
    expect(notes).toContain('client: its session is closed: unknown session');
    expect(members[0]!.sessions.map(({ id }) => id)).toEqual([2]);
  });

  const missedBoth = [
    'at 500ms partition client | m0 m1 m2',
    'at 550ms stop m0',
    bid,
    'at 4s heal everything',
    'until 5s',
  ];

  it('connects again when it has missed both the new leader and the end of its session', () => {
    const { responses, notes } = runCluster(auction, missedBoth, { retries: true });
    expect(notes).toContain('client: has received nothing for 1000 ms, so it reconnects');
    expect(responses).toEqual(['accepted, best is 110 by 7']);
  });

  it('repeats no request in a new session if it does not retry', () => {
    const { responses, sent, members } = runCluster(auction, missedBoth);
    expect({ responses, sent: sent('SessionMessage').length }).toEqual({ responses: [], sent: 1 });
    expect(members[1]!.sessions).toHaveLength(1);
  });

  it('accepts a response once, and notes messages that match none of its requests', () => {
    const { responses, notes } = runCluster(auction, [bid, 'at 600ms duplication 100%', 'until 900ms']);
    expect(responses).toHaveLength(1);
    expect(notes).toContain('client: receives: accepted, best is 110 by 7');
  });
});
