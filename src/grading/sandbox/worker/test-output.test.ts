import { afterEach, expect, it, vi } from 'vitest';
import { formatConsoleArguments } from '../../compiler/inspect-value.ts';
import { captureTestOutput } from './test-output.ts';

const before = { ...console };
afterEach(() => {
  Object.assign(console, before);
  vi.restoreAllMocks();
});

function outputOf(print: () => void, { isFull = false, ending = 'fail' } = {}) {
  vi.spyOn(performance, 'now').mockReturnValue(0);
  let output: readonly string[] = [];
  const endTest = captureTestOutput(
    isFull,
    (lines) => (output = lines),
    () => {},
  );
  print();
  if (ending !== 'killed') endTest(ending === 'pass');
  return output;
}

const countTo = (last: number) => () => {
  for (let number = 1; number <= last; number++) console.log(number);
};

it('keeps the end of a failed test’s output, and says what it leaves out', () => {
  const lines = outputOf(countTo(10_000));
  expect(lines[0]).toMatch(/^… 9,960 earlier messages not shown/);
  expect([lines[1], lines.at(-1)]).toEqual(['9961', '10000']);
});

it('keeps everything with --full, up to a limit that it states', () => {
  expect(outputOf(countTo(3_000), { isFull: true })).toHaveLength(3_000);
  expect(outputOf(countTo(5_001), { isFull: true })[0]).toMatch(/1 earlier message .* 5,000 lines/);
});

it('keeps a passing test’s output only with --full', () => {
  expect(outputOf(countTo(2), { ending: 'pass' })).toEqual([]);
  expect(outputOf(countTo(2), { ending: 'pass', isFull: true })).toEqual(['1', '2']);
});

it('says that the output of a killed run can be incomplete', () => {
  expect(outputOf(countTo(2), { ending: 'killed' })).toEqual(['1', expect.stringContaining('was lost')]);
});

it('prints each value as it was at the time of the call', () => {
  class Bank {
    sessions = new Map([['ana', { ids: [1] }]]);
    seen = new Set([[1]]);
    at = new Date(0);
    bytes = new Uint8Array(1);
    self = this;
  }
  const bank = new Bank();
  const expected = formatConsoleArguments(['bank:', bank]);
  const lines = outputOf(() => {
    console.log('bank:', bank);
    bank.sessions.get('ana')!.ids.push(2);
    bank.seen.clear();
    bank.at.setTime(1e12);
    bank.bytes[0] = 7;
  });
  expect(lines.join('\n')).toBe(expected);
});

it('abridges a large collection, and gives its real size', () => {
  const numbers = [...Array(1_000).keys()];
  const text = outputOf(() => console.log(numbers, new Map(numbers.entries()))).join('\n');
  expect(text).toMatch(/9,\s+… 980 more,\s+990,[^]*Map \(1000\) \{0 => 0, .* … 980 more\}$/);
});

it.each(['log', 'table'] as const)('doesn’t format the calls to console.%s that it won’t show', (method) => {
  const inspect = vi.fn(() => 'state');
  outputOf(() => {
    for (let call = 0; call < 10_000; call++) console[method]([{ state: { inspect } }]);
  });
  expect(inspect.mock.calls.length).toBeGreaterThan(0);
  expect(inspect.mock.calls.length).toBeLessThan(100);
});
