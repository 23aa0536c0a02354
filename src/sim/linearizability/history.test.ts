import { describe, expect, it } from 'vitest';
import { system } from '../fixtures/naive-register.ts';
import { parseScenario } from '../scenario/parse.ts';
import { runScenario } from '../scenario/run.ts';
import { historyOf, formatOperation } from './history.ts';

describe('historyOf', () => {
  it('returns each command with its response, or null if there was none', () => {
    const text = `latency 10ms
      client c1 sends put x 5 to primary
      client c2 sends get x to primary
      lose message 1 from primary to c2`;
    const history = historyOf(runScenario(system, parseScenario(text, system)).trace);
    expect(history).toMatchObject([
      {
        client: 'c1',
        command: { kind: 'put', key: 'x', value: 5 },
        invocation: { at: 0 },
        response: { at: 20, reply: 'ok' },
      },
      { client: 'c2', command: { kind: 'get', key: 'x' }, invocation: { at: 0 }, response: null },
    ]);
    expect(history[0]!.invocation.order).toBeLessThan(history[1]!.invocation.order);
    expect(history.map(formatOperation)).toEqual([
      'c1’s “put key=x value=5” (0 to 20 ms)',
      'c2’s “get key=x” (invoked at 0 ms, no response)',
    ]);
  });
});
