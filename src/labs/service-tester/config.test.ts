import { expect, it, onTestFinished, vi } from 'vitest';
import { awaitHook, parseConfig } from './config.ts';
import { findExperiment } from './experiments.ts';

const required = { start: 'node server.js', pay() {}, balance() {} };

it('translates the former option names', () => {
  expect(parseConfig({ ...required, behind: { DB: '5432' }, settles: 500, locks: 9 })).toEqual({
    ...required,
    dependencies: { DB: '5432' },
    consistencyDelayMs: 500,
    lockTimeoutMs: 9,
  });
});

it.each([
  [{ settles: 1, consistencyDelayMs: 2 }, '“settles” is the former name of “consistencyDelayMs”'],
  [{ keyScope: 'user' }, '“keyScope” must be'],
  [{ setup: 'seed.sh' }, '“setup” in your config must be a function'],
])('rejects %j', (options, message) => {
  expect(() => parseConfig({ ...required, ...options })).toThrow(message);
});

it.each([
  ['together', 'concurrent-duplicates'],
  ['many-2', 'concurrent-payments-2'],
  ['refund-lost-answer', 'refund-lost-response'],
])('accepts the former experiment name %s', (former, current) => {
  expect(findExperiment(former)?.name).toBe(current);
});

it('stops waiting for a function in the config that never returns', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  expect(await awaitHook('open', Promise.resolve('id'))).toBe('id');
  expect(vi.getTimerCount()).toBe(0);
  await Promise.all([
    expect(awaitHook('open', new Promise(() => {}))).rejects.toThrow(
      '“open” didn’t return within 60 seconds',
    ),
    vi.runAllTimersAsync(),
  ]);
});
