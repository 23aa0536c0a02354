import { describe, expect, it } from 'vitest';
import { sampleLatency, sampleExponential } from './latency.ts';
import { seededRandom } from './random.ts';

const samples = (count: number, sample: () => number) => Array.from({ length: count }, sample);
const mean = (numbers: readonly number[]) =>
  numbers.reduce((sum, number) => sum + number, 0) / numbers.length;

describe('sampleLatency', () => {
  const random = seededRandom(1);

  it('is always the same when constant', () => {
    expect(new Set(samples(20, () => sampleLatency({ kind: 'constant', ms: 7 }, random)))).toEqual(
      new Set([7]),
    );
  });

  it('generates both bounds and every value between them when uniform', () => {
    const values = samples(500, () => sampleLatency({ kind: 'uniform', from: 5, to: 15 }, random));
    expect([...new Set(values)].sort((a, b) => a - b)).toEqual([5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15]);
  });

  it('generates whole milliseconds with the given mean and a long tail when exponential', () => {
    const values = samples(20_000, () => sampleLatency({ kind: 'exponential', mean: 100 }, random));
    expect(values.every(Number.isInteger)).toBe(true);
    expect(mean(values)).toBeGreaterThan(97);
    expect(mean(values)).toBeLessThan(103);
    expect(Math.max(...values)).toBeGreaterThan(600);
  });
});

describe('exponential', () => {
  it('exceeds 1, 2 and 3 as often as the exponential distribution does', () => {
    const random = seededRandom(2);
    const values = samples(50_000, () => sampleExponential(random));
    const share = (above: number) => values.filter((number) => number > above).length / values.length;
    for (const above of [0.5, 1, 2, 3]) expect(share(above)).toBeCloseTo(Math.exp(-above), 2);
  });
});
