import { expect, it } from 'vitest';
import { createOutputLimiter, outputLimits } from './limit-output.ts';
import type { WorkerMessage } from './protocol.ts';

const resultMessage = (value: unknown): WorkerMessage => ({ type: 'result', value });
const trace = (trace: unknown) => ({ type: 'trace', trace }) as WorkerMessage;
const numbers = (length: number) => Array.from({ length }, (_, index) => index);
const forward = (messages: readonly WorkerMessage[]) => messages.flatMap(createOutputLimiter());
const stopped = { type: 'failed', failure: expect.objectContaining({ name: 'OutputLimitError' }) };
const line = { id: 1, level: 'log', depth: 0, text: 'hello' } as const;
const finished = { type: 'finished', ms: 1 } as const;

/** Takes 60 arrays to store, and 2^60 steps to print. */
const doubling = numbers(60).reduce<unknown>((inner) => [inner, inner], 0);
const cyclic: unknown[] = [];
cyclic.push(cyclic);

it('forwards ordinary messages unchanged', () => {
  const messages: WorkerMessage[] = [
    { type: 'console', entries: [line], dropped: 0 },
    resultMessage({ gave: [undefined, null, NaN, 1n, new Map([['a', new Set([1])]]), new Date(0)] }),
    resultMessage(JSON.parse('{ "__proto__": { "a": 1 } }')),
    finished,
  ];
  expect(forward(messages)).toStrictEqual(messages);
});

it('truncates every string, wherever it is', () => {
  const long = 'a`'.repeat(2e6);
  const forwarded = forward([
    resultMessage({ checkResult: { sentence: long }, [long]: 1, trace: { events: [{ sentence: long }] } }),
    resultMessage([
      new Error(long),
      new Uint8Array(1e6),
      Object(long),
      1n << 100_000n,
      Object.assign([], { long }),
    ]),
  ]);
  expect(JSON.stringify(forwarded[0]).length).toBeLessThan(4 * outputLimits.stringLength);
  expect(forwarded[1]).toStrictEqual(resultMessage(['[Error]', '[Uint8Array]', '[String]', '[BigInt]', []]));
});

it.each<[string, WorkerMessage]>([
  ['a long array', resultMessage({ wrong: { result: numbers(60_000) } })],
  ['a sparse array', resultMessage({ fallbacks: new Array(4e9) })],
  ['many fields', resultMessage({ ...numbers(60_000) })],
  ['many long strings', resultMessage(numbers(1_000).map(() => 'x'.repeat(10_000)))],
  ['a large Map', resultMessage(new Map(numbers(60_000).entries()))],
  ['shared references', resultMessage({ gave: doubling })],
  ['shared references in a failure', { type: 'failed', failure: { calls: doubling } } as WorkerMessage],
  ['a cycle', resultMessage(cyclic)],
  ['a cycle in a trace', trace(cyclic)],
  ['a value disguised as a trace', resultMessage({ wrong: { trace: numbers(60_000) } })],
  ['a name disguised as the path of a trace', resultMessage({ 'broken.trace': numbers(60_000) })],
  ['an enormous trace', trace({ events: new Array(3e6) })],
  ['null as a message', null as unknown as WorkerMessage],
])('stops a run that sends %s', (_, message) => {
  expect(forward([message, finished])).toEqual([stopped]);
});

it('lets the states of a trace share their data', () => {
  const log = numbers(100_000);
  const events = numbers(100).map(() => ({ log }));
  const [message] = forward([resultMessage({ broken: { trace: events } })]);
  const copied = (message as { value: { broken: { trace: typeof events } } }).value.broken.trace;
  expect(copied[0]!.log).toHaveLength(100_000);
  expect(copied[99]!.log).toBe(copied[0]!.log);
});

it.each<[string, WorkerMessage, number]>([
  ['console.clear()', { type: 'cleared' }, outputLimits.messages],
  ['results', resultMessage(1), outputLimits.results],
  ['lines', { type: 'console', entries: numbers(2_000).map(() => line), dropped: 0 }, 10],
  ['large results', resultMessage({ trace: new Array(2_500).fill('x'.repeat(12_000)) }), 4],
])('stops a flood of %s', (_, message, allowed) => {
  const forwarded = forward(numbers(allowed + 5).map(() => message));
  expect(forwarded.length).toBe(allowed + 1);
  expect(forwarded.at(-1)).toEqual(stopped);
});

it('forwards the first traces of a loop, and the last one when the run ends', () => {
  const traces = numbers(500).map((seed) => trace({ seed }));
  const first = traces.slice(0, outputLimits.traces);
  expect(forward([...traces, finished])).toEqual([...first, traces.at(-1), finished]);
  expect(forward([...traces, { type: 'cleared' }, finished])).toEqual([
    ...first,
    { type: 'cleared' },
    finished,
  ]);
});
