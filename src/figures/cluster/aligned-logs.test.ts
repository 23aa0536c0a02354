import { expect, it } from 'vitest';
import { readRaftState } from '../../systems/raft/description/server-state.ts';
import { alignLogs } from './aligned-logs.ts';
import type { NodeFrame } from './frame.ts';

function leader(name: string, snapshot: number, terms: readonly number[]): NodeFrame {
  const log = {
    base: { index: snapshot, term: 1 },
    entries: terms.map((term) => ({ term, kind: 'no-op' })),
  };
  const state = { role: 'leader', currentTerm: terms.at(-1), commitIndex: snapshot, log };
  return { name, status: 'up', role: 'leader', state, server: readRaftState(state), timers: [] };
}

it('aligns a compacted log with a whole one, and compares them with the newest leader’s', () => {
  expect(alignLogs([leader('n1', 0, [1, 1, 1]), leader('n2', 2, [2, 3])])).toMatchObject({
    from: 1,
    rows: [{ terms: [1, 1, 1] }, { terms: [null, null, 2, 3], labels: ['', '', 'no-op', 'no-op'] }],
    compareWith: 'n2',
  });
});

it('keeps the last 100 indexes of a long log', () => {
  const { from, rows } = alignLogs([leader('n1', 0, [1]), leader('n2', 998, [2, 3])]);
  expect(from).toBe(901);
  expect(rows.map(({ terms }) => terms.slice(97))).toEqual([[], [null, 2, 3]]);
});
