import { describe, expect, it } from 'vitest';
import { checkDeterminism } from '../determinism-check.ts';
import { runCluster } from '../testing.ts';
import { echo } from './echo.ts';

describe('an echo', () => {
  it('sends every message back to its sender', () => {
    const { sent, responses } = runCluster(
      echo,
      ['at 700ms client ana sends hello to c1', 'at 750ms client ben sends bye to c2', 'until 1s'],
      { clients: ['c1', 'c2'] },
    );
    expect(responses).toEqual(['hello', 'bye']);
    expect(sent('SessionEgress').map(({ to }) => to)).toEqual(['c1', 'c2']);
  });

  it('passes the determinism check: it has no state to lose', () => {
    expect(checkDeterminism(echo, { requests: ['one', 'two', 'three'], rejections: 2 }).violation).toBeNull();
  });
});
