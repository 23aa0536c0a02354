import { expect, it } from 'vitest';
import { playheadAt } from '../playhead.ts';
import { indexedRaftTrace } from '../testing.ts';
import { formatCuts } from './format.ts';
import { clusterFrameAt } from './frame.ts';

it('lists a link that is cut in both directions once', () => {
  const run = indexedRaftTrace(4, 'partition n1 | n2 n3\ncut n4 -> n2\nuntil 10ms');
  expect(formatCuts(clusterFrameAt(run, playheadAt(run, 5)).cuts)).toBe('n1 ↔ n2, n3; n4 → n2');
});
