import { expect, it } from 'vitest';
import type { History } from './replica.ts';
import { checkReplicas, summaryLine } from './verdict.ts';

/** A replica that has applied commands, written as their ids, and whose state is the text of all of them. */
const history = (ids: readonly number[], change: (state: string) => string = (state) => state): History => ({
  repeated: 0,
  steps: ids.map((id, nth) => ({
    id,
    position: 10 * nth,
    at: 0,
    outcome: 'done',
    state: change(ids.slice(0, nth + 1).join(' ')),
  })),
});

it('finds nothing when all replicas have applied every acknowledged command once', () => {
  const verdict = checkReplicas([0, 1, 2], [history([0, 2, 1]), history([0, 2, 1]), history([0, 2, 1])]);
  expect(verdict).toEqual({ lost: 0, doubled: 0, difference: undefined });
  expect(summaryLine('etcd', 3, verdict)).toBe('etcd: 3 acknowledged, 0 lost, 0 doubled, replicas equal');
});

it('counts a command as lost if one replica does not have it', () => {
  const verdict = checkReplicas([0, 1, 2], [history([0, 1, 2]), history([0, 1]), history([0, 1, 2])]);
  expect(verdict.lost).toBe(1);
  expect(verdict.difference).toMatchObject([
    { replica: 1, step: { id: 2, position: 20 } },
    { replica: 2, step: undefined },
  ]);
  expect(summaryLine('nats', 3, verdict)).toBe('nats: 3 acknowledged, 1 lost, 0 doubled, replicas differ');
});

it('counts a command that was applied twice', () => {
  const doubled = history([0, 1, 1]);
  expect(checkReplicas([0, 1], [doubled, doubled, doubled])).toEqual({
    lost: 0,
    doubled: 1,
    difference: undefined,
  });
});

it('does not mind a command that was applied without an acknowledgement', () => {
  const all = history([0, 1, 2]);
  expect(checkReplicas([0, 2], [all, all, all])).toEqual({ lost: 0, doubled: 0, difference: undefined });
});

it('names the first entry after which two states differ, although the same commands were applied', () => {
  const ids = [0, 1, 2, 3];
  const late = history(ids, (state) => (state.length > 3 ? `${state}!` : state));
  expect(checkReplicas(ids, [history(ids), history(ids), late]).difference).toMatchObject([
    { replica: 1, step: { id: 2, position: 20, state: '0 1 2' } },
    { replica: 3, step: { id: 2, position: 20, state: '0 1 2!' } },
  ]);
});
