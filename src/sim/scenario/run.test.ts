import { describe, expect, it } from 'vitest';
import { send, setTimer } from '../effects.ts';
import { toCheckResult } from '../check-result.ts';
import type { Effect } from '../program.ts';
import { inputLoggingProgram, type InputLog } from '../world/test-helpers.ts';
import { parseScenario } from './parse.ts';
import { runScenario, startScenario, type System } from './run.ts';
import { formatRun } from './format-run.ts';

const system: System<InputLog, string> = {
  nodes: ['a', 'b'],
  program: (node) =>
    inputLoggingProgram((input) => (input.kind === 'request' && node === 'a' ? [send('b', 'hello')] : [])),
  faults: { network: { latency: { kind: 'constant', ms: 10 } } },
};
const run = (text: string, checks: Partial<System<InputLog, string>> = {}) =>
  runScenario({ ...system, ...checks }, parseScenario(text, system));

describe('runScenario', () => {
  it('runs the nodes of the system or the scenario until the end', () => {
    expect(run('client c1 sends hello to a').world.nodes).toEqual(['a', 'b']);
    const { world, failure } = run('nodes a b c\nat 5ms client c1 sends hello to a\nuntil 500ms');
    expect(world.nodes).toEqual(['a', 'b', 'c']);
    expect(world.state('b')).toEqual(['start', 'a: hello']);
    expect(world.now).toBe(500);
    expect(failure).toBeNull();
  });

  it.each([
    [
      `nodes ${Array.from({ length: 51 }, (_, nth) => `n${nth}`).join(' ')}`,
      'This scenario has 51 nodes and clients, but the limit is 50.',
    ],
    ['crashes every 1ms for 1ms to 2ms until 99999s', 'occur more than 1000 times'],
    ['cuts every 1ms for 1ms to 2ms until 600ms\n'.repeat(2), 'occur more than 1000 times'],
  ])('rejects one that would freeze the page: %s', (text, message) => {
    expect(() => run(text)).toThrow(message);
  });

  it('stops when the check after each event fails', () => {
    const invariant: System<InputLog, string>['invariant'] = (world) =>
      world.state('b').length > 1 ? 'b has heard of it' : undefined;
    const { failure, world } = run('client c1 sends hello to a\nat 100ms crash a', { invariant });
    expect(failure).toEqual({ kind: 'violated', source: 'invariant', message: 'b has heard of it' });
    expect(world.now).toBe(20);
  });

  it('checks the whole run at the end', () => {
    const { checkResult } = run('', { finalCheck: ({ events }) => toCheckResult(`${events.length} events`) });
    expect(checkResult).toEqual({ kind: 'violated', source: 'finalCheck', message: '2 events' });
  });

  it('reports a broken rule as a failure, and ends the trace with it', () => {
    const { failure, trace } = run('client c1 sends hello to a', {
      program: () => inputLoggingProgram(() => [send('z', '')]),
    });
    expect(failure).toEqual({
      kind: 'violated',
      source: 'error',
      node: 'a',
      message: 'a sent a message to z, which doesn’t exist. The nodes are a, b.',
    });
    expect(trace.events.at(-1)).toMatchObject({ kind: 'error' });
    expect(trace.events.filter(({ kind }) => kind === 'error')).toHaveLength(1);
  });

  it('gives up a run that never settles, and says so at the end of the trace', () => {
    const { failure, trace } = runScenario(
      { ...system, program: () => inputLoggingProgram((): Effect<string>[] => [setTimer('again', 1)]) },
      parseScenario('', system),
      { budget: 50 },
    );
    expect(failure?.message).toMatch(
      /^The run is still going after 50 events, .*[ab]’s again timer fires next/,
    );
    expect(trace.events.at(-1)).toMatchObject({ kind: 'error', message: failure?.message });
  });

  it('can return the world before its first event, to run it step by step', () => {
    const world = startScenario(system, parseScenario('client c1 sends hello to a'));
    expect(world.events).toBe(0);
    while (world.step());
    expect(world.state('b')).toEqual(['start', 'a: hello']);
  });
});

describe('formatRun', () => {
  it('ends with the result of the checks', () => {
    expect(formatRun(run(''))).toBe('  0ms  a starts\n  0ms  b starts\n\nAll guarantees held.\n');
    const message = 'Nothing happened.';
    const formatted = (kind: 'violated' | 'unknown') =>
      formatRun(run('', { finalCheck: () => ({ kind, message }) }));
    expect(formatted('violated')).toMatch(/\n\nBroken: Nothing happened\.\n$/);
    expect(formatted('unknown')).toMatch(/\n\nInconclusive: Nothing happened\.\n$/);
  });
});
