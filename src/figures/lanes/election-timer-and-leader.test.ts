import { expect, it } from 'vitest';
import type { TraceEvent } from '../../sim/index.ts';
import { sampleTimerRemaining } from './election-timer-and-leader.ts';

it('the level falls until the timer is reset, and is zero after a crash', () => {
  const events: TraceEvent[] = [
    { kind: 'set-timer', node: 'n1', at: 0, timer: 'election', due: 200 },
    { kind: 'set-timer', node: 'n2', at: 50, timer: 'election', due: 90 },
    { kind: 'set-timer', node: 'n1', at: 100, timer: 'election', due: 300 },
    { kind: 'crash', node: 'n1', at: 150, effects: null, lost: [] },
  ];
  expect(sampleTimerRemaining(events, { node: 'n1', timer: 'election', maxMs: 200 }, [50, 180])).toEqual([
    ...[
      [50, 0.75],
      [100, 0.5],
    ],
    ...[
      [100, 1],
      [150, 0.75],
    ],
    ...[
      [150, 0],
      [180, 0],
    ],
  ]);
});
