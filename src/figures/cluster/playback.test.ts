import { describe, expect, it } from 'vitest';
import { playheadAt, startOfRun, type Playhead } from '../playhead.ts';
import { buildSequence } from '../sequence/build-sequence.ts';
import { describeLatestStep, faultFreeScript, indexedRaftTrace } from '../testing.ts';
import { playheadAfterMove, playheadAfterPlaying, shownRowCount, type PlayheadMove } from './playback.ts';
import { raftDescription } from '../../systems/raft/description/index.ts';

const run = indexedRaftTrace(
  3,
  `${faultFreeScript}at 600ms crash n3\nat 700ms restart n3\nat 800ms pause n2\nuntil 900ms`,
);
const { rows } = buildSequence(run, raftDescription);
const move = (from: Playhead, how: PlayheadMove) => playheadAfterMove(run, rows, from, how);
const caption = ({ event }: Playhead) => describeLatestStep(run, event);

describe('moving through a run', () => {
  it('skips heartbeats, but no fault or restart', () => {
    const crash = move(playheadAt(run, 450), 'next');
    expect(caption(crash)).toMatch(/^n3 crashes/);
    expect(caption(move(crash, 'next'))).toMatch(/^n3 (re)?starts/);
  });

  it('goes back through the same steps', () => {
    let now = startOfRun;
    for (const _end of new Set(rows.map(({ eventCount }) => eventCount))) {
      const next = move(now, 'next');
      expect(next.event).toBeGreaterThan(now.event);
      expect(move(next, 'back')).toEqual(now);
      now = next;
    }
    expect(move(now, 'next')).toEqual(move(now, 'end'));
  });

  it('finds the next fault, and the first one after the last', () => {
    const times = [0, 600, 800].map((time) => move(playheadAt(run, time), 'next-fault').time);
    expect(times).toEqual([600, 800, 600]);
  });

  it('shows a step’s row from its first event on, which is where a violation is found', () => {
    const timeout = rows.find(({ after }) => after.some(({ role }) => role === 'candidate'))!;
    const { index } = timeout.steps.at(-1)!;
    expect(index + 1).toBeLessThan(timeout.eventCount);
    expect(rows[shownRowCount(run, rows, index + 1) - 1]).toBe(timeout);
  });

  it('plays more slowly just before a row', () => {
    const advance = (time: number) => playheadAfterPlaying(run, rows, playheadAt(run, time), 100).time - time;
    expect(advance(595)).toBeGreaterThan(0);
    expect(advance(450)).toBeGreaterThan(4 * advance(595));
  });
});
