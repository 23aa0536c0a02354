import { describe, expect, it } from 'vitest';
import { isStable, type Timestamp } from './lamport.ts';

const at = (time: number, process: string): Timestamp => ({ time, process });

describe('isStable', () => {
  it('is true once a later stamp has arrived from every process', () => {
    const latest = { p: at(5, 'p'), q: at(4, 'q') };
    expect(isStable(at(4, 'p'), ['p', 'q'], latest)).toBe(true);
    expect(isStable(at(5, 'p'), ['p', 'q'], latest)).toBe(false);
  });

  it('is false while one process is silent', () => {
    expect(isStable(at(1, 'p'), ['p', 'q'], { p: at(9, 'p') })).toBe(false);
  });
});
