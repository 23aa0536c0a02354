import { describe, expect, it } from 'vitest';
import { unfinished } from '../../grading/verdict/unfinished.ts';
import { parseScenario, runScenario } from '../../sim/index.ts';
import { trusting, withReference } from './reference-fallback.ts';

const reference = { double: (value: number) => value * 2, half: (value: number) => value / 2 };
const ignore = () => {};

it('lends what is missing or unfinished, and names it once', () => {
  const lent: string[] = [];
  const own = { double: (value: number) => (value < 0 ? unfinished('double it') : value * 20) };
  const parts = withReference(own, reference, (name) => lent.push(name));
  expect([parts.double(2), parts.double(-2), parts.double(-3), parts.half(2)]).toEqual([40, -4, -6, 1]);
  expect(lent).toEqual(['double', 'half']);
});

describe('an answer', () => {
  const tryOut = (half: (value: never) => unknown) =>
    withReference({ half }, { half: (of: { value: number }) => of.value / 2 }, ignore).half({
      value: 4,
    });

  it('passes on its errors', () => {
    expect(() =>
      tryOut(() => {
        throw new TypeError('no');
      }),
    ).toThrow(new TypeError('no'));
  });

  it('must not change its input', () => {
    expect(() => tryOut((of: { value: number }) => (of.value /= 2))).toThrow(/read only/);
  });

  it('must not read a clock or draw a random number', () => {
    expect(() => tryOut(() => Date.now())).toThrow(
      'half called Date.now. A replay would get a different value and produce a different result: use only the function’s arguments.',
    );
    expect(() => tryOut(() => Math.random())).toThrow('half called Math.random.');
  });

  it('must not be asynchronous', () => {
    expect(() => tryOut(async () => 2)).toThrow('half returned a promise. Remove “async” from half.');
  });
});

describe('a system that trusts the types of an answer', () => {
  const sentenceWith = (list: () => unknown) => {
    const parts = withReference({ list }, { list: (): readonly string[] => [] }, ignore);
    const program = { init: () => null, step: () => ({ state: parts.list().join(), effects: [] }) };
    const system = trusting({ nodes: ['n1'], program: () => program });
    return runScenario(system, parseScenario('seed 1')).failure?.sentence;
  };

  it('says what it could not use', () => {
    expect(sentenceWith(() => ['a'])).toBeUndefined();
    expect(sentenceWith(() => 5)).toBe(
      'list returned 5, which the simulation can’t use. Check it against the return type of list: an “any” can hide a mismatch.',
    );
  });

  it('leaves to the answer what the answer throws', () => {
    const noList = () => (undefined as unknown as string[]).length;
    expect(sentenceWith(noList)).toMatch(/^n1 threw while handling its start event: TypeError: /);
  });
});
