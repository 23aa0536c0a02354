import { describe, expect, it } from 'vitest';
import { firstTermAfter, invalidate, lastTerm, type SnapshotEntry, latestSnapshot } from './recording-log.ts';
import { term } from './testing.ts';

const snapshot = (logPosition: number, serviceId: number, isValid = true): SnapshotEntry => ({
  type: 'SNAPSHOT',
  leadershipTermId: 0,
  termBaseLogPosition: 0,
  logPosition,
  timestamp: 0,
  serviceId,
  isValid,
});

describe('the recording log', () => {
  it('finds the last term, which may not be the last entry', () => {
    expect(lastTerm([])).toBeNull();
    expect(lastTerm([term(0, 0), term(3, 640), snapshot(960, 0)])?.leadershipTermId).toBe(3);
  });

  it('finds the next term after another, even if terms without a leader are missing', () => {
    const recordingLog = [term(0, 0), term(3, 640), term(4, 960)];
    expect(firstTermAfter(recordingLog, 0)?.leadershipTermId).toBe(3);
    expect(firstTermAfter(recordingLog, 1)?.termBaseLogPosition).toBe(640);
    expect(firstTermAfter(recordingLog, 4)).toBeNull();
  });

  it('marks terms as invalid that begin after a truncation, but keeps their entries', () => {
    const invalidated = invalidate([term(0, 0), term(1, 320), term(2, 640)], 320);
    expect(invalidated).toHaveLength(3);
    expect(invalidated.map(({ isValid }) => isValid)).toEqual([true, true, false]);
    expect(lastTerm(invalidated)?.leadershipTermId).toBe(1);
  });
});

describe('the snapshot that a member loads', () => {
  it('is neither invalid nor partial', () => {
    const loaded = latestSnapshot([
      snapshot(480, 0),
      snapshot(480, -1),
      snapshot(1_440, 0, false),
      snapshot(1_440, -1, false),
      snapshot(1_920, 0),
    ]);
    expect(loaded).toEqual(snapshot(480, -1));
  });

  it('is the complete one with the highest position', () => {
    const loaded = latestSnapshot([
      snapshot(1_440, 0),
      snapshot(1_440, -1),
      snapshot(480, 0),
      snapshot(480, -1),
    ]);
    expect(loaded).toEqual(snapshot(1_440, -1));
  });
});
