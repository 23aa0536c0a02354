import { describe, expect, it } from 'vitest';
import { traceVersion, type Trace } from '../../sim/trace/trace.ts';
import type { TestEvent } from '../verdict/test-events.ts';
import type { FrameMessage } from './protocol.ts';
import { parseSandboxMessage } from './parse-message.ts';

const line = { id: 1, level: 'log', depth: 0, text: 'hello', file: '/main.ts', line: 3 } as const;
const call = { name: 'vote', given: [{ name: 'reports', value: [{ state: { ana: 1 } }] }], result: null };
const differences = [{ at: 'state', expected: '1' }];
const failure = {
  kind: 'wrong',
  name: 'AssertionError',
  message: 'No.',
  calls: [call],
  differences,
} as const;
const trace: Trace = {
  version: traceVersion,
  seed: 1,
  nodes: ['a'],
  clients: [],
  script: [],
  events: [],
  omitted: 0,
};
const entries: readonly TestEvent[] = [
  { type: 'collected', tests: ['vote › counts'] },
  { type: 'start', test: 'vote › counts' },
  { type: 'printed', lines: ['hello'] },
  { type: 'end', test: 'vote › counts', result: { state: 'pass' } },
  {
    type: 'end',
    test: 'vote › counts',
    result: {
      state: 'fail',
      error: { name: 'Error', message: 'no', stack: '' },
      compared: { differences, omittedCount: 0 },
      cause: { name: 'TypeError', message: 'no', stack: '' },
      steps: ['Ana pays'],
      last: call,
    },
  },
];

const messages: readonly FrameMessage[] = [
  { type: 'console', entries: [line], dropped: 0 },
  { type: 'trace', trace },
  { type: 'cleared' },
  ...entries.map((entry) => ({ type: 'test-event', entry }) as const),
  { type: 'rejected', failure },
  { type: 'failed', failure: { ...failure, file: '/main.ts', line: undefined } },
  { type: 'finished', ms: 12.5 },
  { type: 'killed', reason: 'blocked' },
];

describe('a message from the sandbox', () => {
  it.each(messages)('is read as it is: case %#', (message) => {
    expect(parseSandboxMessage(message)).toEqual(message);
  });

  it('has its long strings truncated', () => {
    const read = parseSandboxMessage({
      type: 'console',
      entries: [{ ...line, text: 'x'.repeat(1e7) }],
      dropped: 0,
    });
    expect(JSON.stringify(read).length).toBeLessThan(20_000);
  });

  it.each([
    null,
    'finished',
    {},
    { type: 'constructor' },
    { type: 'finished', ms: NaN },
    { type: 'finished', ms: { valueOf: 1 } },
    { type: 'console', entries: [{ ...line, text: { x: 1 } }], dropped: 0 },
    { type: 'console', entries: [{ ...line, depth: 1e9 }], dropped: 0 },
    { type: 'console', entries: Array.from({ length: 1e6 }, () => line), dropped: 0 },
    { type: 'console', entries: new Array(4e9), dropped: 0 },
    { type: 'trace', trace: { ...trace, script: null } },
    { type: 'trace', trace: { ...trace, nodes: ['a', { x: 1 }] } },
    { type: 'trace', trace: { ...trace, clients: 7 } },
    { type: 'trace', trace: { ...trace, seed: NaN } },
    { type: 'trace', trace: { ...trace, checkResult: new Map() } },
    { type: 'test-event', entry: { type: 'collected', tests: [{ x: 1 }] } },
    { type: 'test-event', entry: { type: 'end', test: 'a', result: { state: 'won' } } },
    {
      type: 'test-event',
      entry: { type: 'end', test: 'a', result: { state: 'fail', last: { ...call, given: 7 } } },
    },
    { type: 'failed', failure: { ...failure, message: ['no'] } },
    { type: 'failed', failure: { ...failure, calls: [{ ...call, result: new Map() }] } },
    { type: 'killed', reason: 'tired' },
  ])('is rejected with an explanation if it’s malformed: case %#', (message) => {
    expect(() => parseSandboxMessage(message)).toThrow(/^[A-Z].+\.$/);
  });
});
