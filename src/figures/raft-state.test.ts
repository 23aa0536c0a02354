import { describe, expect, it } from 'vitest';
import { nodeRole } from './raft-state.ts';

describe('the role of a node', () => {
  it.each([
    [{ role: 'leader' }, 'leader'],
    [{ role: { kind: 'candidate', votes: 1 } }, 'candidate'],
    [{ role: 'standby' }, 'follower'],
    [{ role: 'toString' }, null],
    [{ leader: true }, null],
    [null, null],
  ])('%j is %s', (state, role) => {
    expect(nodeRole(state)).toBe(role);
  });
});
