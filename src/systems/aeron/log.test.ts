import { describe, expect, it } from 'vitest';
import { entriesBetween, frameLength, isEntryBoundary, truncate, type LogEvent } from './log.ts';
import { logOf, timerEvent } from './testing.ts';

const payload = (length: number) => ({ bytes: '00'.repeat(length), text: '' });

describe('the length of an entry', () => {
  // The block lengths are from aeron-cluster-codecs.xml. An SBE header of 8 bytes and a frame header of 32 precede each block.
  it.each<readonly [number, LogEvent]>([
    [64, { kind: 'TimerEvent', correlationId: 1 }],
    [64, { kind: 'SessionMessage', clusterSessionId: 1, payload: payload(0) }],
    [96, { kind: 'SessionMessage', clusterSessionId: 1, payload: payload(24) }],
    [96, { kind: 'SessionMessage', clusterSessionId: 1, payload: payload(32) }],
    [128, { kind: 'SessionMessage', clusterSessionId: 1, payload: payload(33) }],
    // The first frame is full: 1,376 bytes and a header.
    [1_408, { kind: 'SessionMessage', clusterSessionId: 1, payload: payload(1_344) }],
    [1_408 + 64, { kind: 'SessionMessage', clusterSessionId: 1, payload: payload(1_345) }],
    [96, { kind: 'ServiceMessage', serviceMessageId: 1, payload: payload(1) }],
    [96, { kind: 'SessionCloseEvent', clusterSessionId: 1, closeReason: 'TIMEOUT' }],
    [96, { kind: 'ClusterActionRequest', action: 'SNAPSHOT' }],
    [96, { kind: 'NewLeadershipTermEvent', termBaseLogPosition: 0, leaderMemberId: 0 }],
    [96, { kind: 'SessionOpenEvent', clusterSessionId: 1, correlationId: 1, responseChannel: 'c' }],
    [
      128,
      {
        kind: 'SessionOpenEvent',
        clusterSessionId: 1,
        correlationId: 1,
        responseChannel: 'aeron:udp?endpoint',
      },
    ],
  ])('is %i bytes, header and padding included, of %j', (bytes, event) => {
    expect(frameLength(event)).toBe(bytes);
  });
});

describe('a log', () => {
  const log = logOf(timerEvent(), timerEvent(), timerEvent(1));

  it('is truncated between entries: an entry that ends at the position stays', () => {
    expect(truncate(log, 128).map(({ position }) => position)).toEqual([64, 128]);
    expect(truncate(log, 0)).toEqual([]);
    expect(truncate(log, 500)).toEqual(log);
  });

  it('returns the entries after one position, up to another', () => {
    expect(entriesBetween(log, 64).map(({ position }) => position)).toEqual([128, 192]);
    expect(entriesBetween(log, 64, 128).map(({ position }) => position)).toEqual([128]);
    expect(entriesBetween(log, 192)).toEqual([]);
  });

  it('knows where an entry ends', () => {
    expect([0, 64, 192].every((position) => isEntryBoundary(log, position))).toBe(true);
    expect([32, 65, 256].some((position) => isEntryBoundary(log, position))).toBe(false);
  });
});
