import { expect, it } from 'vitest';
import { bytesOf, ExpandableArrayBuffer } from './buffer.ts';
import { timedAuction } from './services/timed-auction.ts';
import { createSingleMember } from './single-member.ts';

it('a service on a single member responds to messages and keeps its timers', () => {
  const member = createSingleMember({ service: timedAuction.service, rejections: 1 });
  const sendRequest = (text: string, timestamp: number) => {
    const buffer = new ExpandableArrayBuffer();
    const length = timedAuction.protocol.encode(text, 1, buffer);
    const payload = { bytes: bytesOf(buffer, 0, length), text };
    return Object.keys(member.apply({ kind: 'SessionMessage', clusterSessionId: 2, payload }, timestamp));
  };
  expect(sendRequest('open 1 for 500ms', 100)).toEqual(['session 2 receives']);
  expect([...member.timers]).toEqual([[1, 600]]);
  expect(Object.keys(member.apply({ kind: 'TimerEvent', correlationId: 1 }, 600))).toHaveLength(3);
  expect([...member.timers]).toEqual([]);
});

it.each([
  { options: {}, expected: 600 },
  { options: { clockAheadMs: 60_000 }, expected: 60_600 },
])(
  'a service reads $expected ms from the clock for an entry at 600 ms, with $options',
  ({ options, expected }) => {
    let time: number | undefined;
    const service = () =>
      Object.assign(timedAuction.service(), { onTimerEvent: () => void (time = Date.now()) });
    createSingleMember({ service, ...options }).apply({ kind: 'TimerEvent', correlationId: 1 }, 600);
    expect(time).toBe(expected);
  },
);
