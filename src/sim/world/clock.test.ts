import { describe, expect, it } from 'vitest';
import { setTimer } from '../effects.ts';
import type { ClockFaults } from '../faults.ts';
import type { Program } from '../program.ts';
import { createClock } from './clock.ts';
import { createWorld } from './world.ts';

function clockWith(faults: Partial<ClockFaults>) {
  const clock = createClock();
  clock.change(faults, 0);
  return clock;
}

describe('a clock', () => {
  it('shows the true time if it has no faults', () => {
    const clock = createClock();
    expect([0, 1, 12_345].map(clock.read)).toEqual([0, 1, 12_345]);
    expect(clock.spanOf(150)).toBe(150);
  });

  it('is ahead or behind by the given time', () => {
    expect(clockWith({ offset: 30 }).read(100)).toBe(130);
    expect(clockWith({ offset: -30 }).read(100)).toBe(70);
  });

  it('needs less true time for a span when it runs fast, and more when it runs slow', () => {
    const fast = clockWith({ drift: 100_000 });
    expect(fast.read(1000)).toBe(1100);
    expect(fast.spanOf(1100)).toBe(1000);
    const slow = clockWith({ drift: -200_000 });
    expect(slow.read(1000)).toBe(800);
    expect(slow.spanOf(800)).toBe(1000);
  });

  it('does not jump when its drift changes, but does when it is set', () => {
    const clock = createClock();
    clock.change({ drift: 1_000_000 }, 100);
    expect([100, 101, 110].map(clock.read)).toEqual([100, 102, 120]);
    clock.change({ offset: 0 }, 200);
    expect([200, 210].map(clock.read)).toEqual([200, 220]);
    clock.change({ drift: 0 }, 210);
    expect([210, 220].map(clock.read)).toEqual([220, 230]);
  });
});

describe('clock skew in a world', () => {
  /** Sets a 100 ms timer again and again, and records its clock at each step. */
  const watch: Program<readonly number[], never> = {
    init: () => [],
    step: (readings, { clock }) => ({ state: [...readings, clock], effects: [setTimer('tick', 100)] }),
  };
  const run = (clocks: Record<string, Partial<ClockFaults>>) => {
    const script = Object.entries(clocks).map(
      ([node, faults]) => ({ at: 0, intervention: { kind: 'clock', node, faults } }) as const,
    );
    const world = createWorld({ seed: 1, nodes: { a: watch, b: watch }, script });
    world.run({ until: 1000 });
    return { a: world.state('a'), b: world.state('b') };
  };

  it('gives each node its own time, and makes the timers of a fast clock fire early', () => {
    const { a, b } = run({ a: { drift: 100_000, offset: 5 } });
    expect(b).toEqual([0, 100, 200, 300, 400, 500, 600, 700, 800, 900, 1000]);
    expect(a.slice(0, 3)).toEqual([5, 105, 205]);
    expect(a.length).toBeGreaterThan(b.length - 1);
  });
});
