import { describe, expect, it } from 'vitest';
import type { RandomFaults } from './intervention.ts';
import { generateFaults } from './random-faults.ts';
import { inputLoggingProgram } from './world/test-helpers.ts';
import { createWorld } from './world/world.ts';

const randomFaults = (of: RandomFaults['of']): RandomFaults => ({
  kind: 'random-faults',
  of,
  every: 100,
  duration: [10, 50],
  until: 10_000,
});
const nodes = ['a', 'b', 'c'];

describe('generateFaults', () => {
  it.each<[RandomFaults['of'], readonly string[]]>([
    ['crashes', ['crash', 'restart']],
    ['pauses', ['pause', 'resume']],
    ['cuts', ['cut', 'heal']],
    ['partitions', ['partition', 'heal']],
  ])(
    'with %s begins about as many faults as requested, in order, and ends each of them',
    (of, [fault, recovery]) => {
      const script = generateFaults(randomFaults(of), 0, 1, nodes);
      const kinds = (kind: string) => script.filter((line) => line.intervention.kind === kind);
      expect(kinds(fault!).length).toBeGreaterThan(of === 'partitions' ? 50 : 75);
      expect(kinds(fault!).length).toBeLessThan(130);
      expect(kinds(recovery!).length).toBeGreaterThanOrEqual(kinds(fault!).length);
      expect(script.map(({ at }) => at)).toEqual(
        script.map(({ at }) => at).sort((one, other) => one - other),
      );
    },
  );

  it('has all its faults between its beginning and its end', () => {
    const script = generateFaults({ ...randomFaults('crashes'), until: 1000 }, 700, 3, nodes);
    expect(script.length).toBeGreaterThan(0);
    expect(script.every(({ at }) => at > 700 && at <= 1000)).toBe(true);
  });

  it('ends each fault within the given bounds', () => {
    const script = generateFaults(randomFaults('crashes'), 0, 1, ['a']);
    const down = script.filter((line) => line.intervention.kind === 'crash').map(({ at }) => at);
    for (const at of down.slice(0, -1)) {
      expect(
        script.some(
          (line) => line.intervention.kind === 'restart' && line.at >= at + 10 && line.at <= at + 50,
        ),
      ).toBe(true);
    }
  });

  it('gives the same script for the same seed and time, and a different one otherwise', () => {
    const generated = (begins: number, seed: number) =>
      JSON.stringify(generateFaults(randomFaults('cuts'), begins, seed, nodes));
    expect(generated(0, 1)).toBe(generated(0, 1));
    expect(new Set([generated(0, 1), generated(0, 2), generated(5, 1)]).size).toBe(3);
  });

  it('generates no cut or partition for a single node', () => {
    expect(generateFaults(randomFaults('cuts'), 0, 1, ['a'])).toEqual([]);
    expect(generateFaults(randomFaults('partitions'), 0, 1, ['a'])).toEqual([]);
  });
});

describe('random faults in a world', () => {
  it('causes the generated faults, and leaves every node running', () => {
    const world = createWorld({
      seed: 5,
      nodes: { a: inputLoggingProgram(), b: inputLoggingProgram(), c: inputLoggingProgram() },
      script: (['crashes', 'pauses'] as const).map((of) => ({ at: 100, intervention: randomFaults(of) })),
    });
    world.run({ until: 100 });
    const count = (kind: string) => world.trace().events.filter((event) => event.kind === kind).length;
    expect(count('crash')).toBe(0);
    world.run();
    expect(count('crash')).toBeGreaterThan(30);
    expect(count('pause')).toBeGreaterThan(30);
    expect(nodes.map(world.status)).toEqual(['up', 'up', 'up']);
  });
});
