import { describe, expect, it } from 'vitest';
import type { RecordingLog, SnapshotEntry } from './recording-log.ts';
import { createRecoveryPlan } from './recovery-plan.ts';
import { term } from './testing.ts';

const part = (serviceId: number, logPosition: number, isValid = true): SnapshotEntry => ({
  type: 'SNAPSHOT',
  leadershipTermId: 0,
  termBaseLogPosition: 0,
  logPosition,
  timestamp: 0,
  serviceId,
  isValid,
});

const plan = (recordingLog: RecordingLog, startPosition = 0, stopPosition = 2_048) =>
  createRecoveryPlan(recordingLog, { startPosition, stopPosition }, 1);

describe('the recovery plan', () => {
  it('skips invalid and partial snapshots, and replays the rest term by term, as in lesson 4.5', () => {
    const { snapshots, log } = plan([
      term(0, 0),
      part(0, 480),
      part(-1, 480),
      term(1, 960),
      part(0, 1_440, false),
      part(-1, 1_440, false),
      part(0, 1_920),
    ]);
    expect(snapshots).toEqual([part(-1, 480), part(0, 480)]);
    expect(log).toEqual([
      { leadershipTermId: 0, startPosition: 480, stopPosition: 960 },
      { leadershipTermId: 1, startPosition: 960, stopPosition: 2_048 },
    ]);
  });

  it('loads the complete snapshot with the highest position', () => {
    const { snapshots } = plan([term(0, 0), part(0, 1_440), part(-1, 1_440), part(0, 480), part(-1, 480)]);
    expect(snapshots).toEqual([part(-1, 1_440), part(0, 1_440)]);
  });

  it('continues from the last valid term', () => {
    expect(plan([], 0, 0).lastLeadershipTermId).toBe(-1);
    expect(plan([term(0, 0), term(3, 640), { ...term(4, 960), isValid: false }]).lastLeadershipTermId).toBe(
      3,
    );
  });

  it('rejects a log with a missing part', () => {
    expect(() => plan([term(0, 0)], 96)).toThrow('The replay begins at 0, and the log on the disk at 96.');
    expect(() => plan([term(0, 0), term(1, 960)], 0, 480)).toThrow('The log had reached 960');
    expect(() => plan([term(1, 960)])).toThrow('No term is known from 0 to 960.');
  });
});
