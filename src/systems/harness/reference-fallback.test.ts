import { describe, expect, it } from 'vitest';
import { unfinished } from '../../grading/verdict/unfinished.ts';
import { parseScenario, runScenario } from '../../sim/index.ts';
import { withResultDiagnostics, withReferenceFallback } from './reference-fallback.ts';

const reference = { double: (value: number) => value * 2, half: (value: number) => value / 2 };
const ignore = () => {};

it('falls back for missing or unfinished functions, and reports each once', () => {
  const fallbacks: string[] = [];
  const solution = { double: (value: number) => (value < 0 ? unfinished('double it') : value * 20) };
  const parts = withReferenceFallback(solution, reference, (name) => fallbacks.push(name));
  expect([parts.double(2), parts.double(-2), parts.double(-3), parts.half(2)]).toEqual([40, -4, -6, 1]);
  expect(fallbacks).toEqual(['double', 'half']);
});

describe('a solution', () => {
  const callWith = (half: (value: never) => unknown) =>
    withReferenceFallback({ half }, { half: (of: { value: number }) => of.value / 2 }, ignore).half({
      value: 4,
    });

  it('passes on its errors', () => {
    expect(() =>
      callWith(() => {
        throw new TypeError('no');
      }),
    ).toThrow(new TypeError('no'));
  });

  it('must not change its input', () => {
    expect(() => callWith((of: { value: number }) => (of.value /= 2))).toThrow(/read only/);
  });

  it('must not read a clock or generate a random number', () => {
    expect(() => callWith(() => Date.now())).toThrow(
      'half called Date.now. The simulation has no clock or random numbers, so it stopped.',
    );
    expect(() => callWith(() => Math.random())).toThrow('half called Math.random.');
  });

  it('must not be asynchronous', () => {
    expect(() => callWith(async () => 2)).toThrow('half returned a promise. Remove “async” from half.');
  });
});

describe('withResultDiagnostics', () => {
  const failureWith = (list: () => unknown, canMutate = false) => {
    const parts = withReferenceFallback({ list }, { list: (): readonly string[] => [] }, ignore, {
      canMutate,
    });
    const program = { init: () => null, step: () => ({ state: parts.list().join(), effects: [] }) };
    const system = withResultDiagnostics({ nodes: ['n1'], program: () => program });
    return runScenario(system, parseScenario('seed 1')).failure?.message;
  };

  it('reports the result that it could not use', () => {
    expect(failureWith(() => ['a'])).toBeUndefined();
    expect(failureWith(() => 5)).toBe('The simulation stopped after list returned 5.');
  });

  it('doesn’t blame a function that updates its arguments for returning nothing', () => {
    expect(failureWith(() => {})).toMatch(/after list returned undefined/);
    expect(failureWith(() => {}, true)).toMatch(/^n1 threw while handling its start event: /);
  });

  it('passes on the solution’s own errors', () => {
    const noList = () => (undefined as unknown as string[]).length;
    expect(failureWith(noList)).toMatch(/^n1 threw while handling its start event: TypeError: /);
  });
});
