import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { createLoopGuard } from '../../compiler/loop-guard.ts';
import { createCallRecorder } from '../../verdict/call-recorder.ts';
import { compiledSolutionPath } from '../../verdict/solution-paths.ts';
import { timeLimitsMs } from '../../verdict/time-limits.ts';
import { compileSolutionProgram, compileSuite } from '../compile-job.ts';
import { createModuleLoader } from './module-loader.ts';

let clock = 0;
beforeEach(() => {
  clock = 0;
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  vi.spyOn(performance, 'now').mockImplementation(() => clock);
});
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/**
 * Runs a suite and a solution as the worker does, but on a fake clock. The suite has `work(ms)`, and `simulate(step)`,
 * which stands for a long run of the simulator.
 *
 * @returns the longest time without a heartbeat, which the watchdog limits
 */
async function longestSilence(solution: string, test: string): Promise<number> {
  const exercise = 'fixture/time';
  const heartbeats = [0];
  const heartbeat = () => void heartbeats.push(clock);
  const guard = createLoopGuard(timeLimitsMs.loop, {
    fewIterationsLimitMs: timeLimitsMs.slowLoop,
    heartbeat,
  });
  const recorder = createCallRecorder(guard);
  const suite = `import * as solution from '#exercise/${exercise}'; import { work, simulate } from '#suite'; ${test}`;
  const compiled = compileSuite(exercise, { suite }, {});
  const modules = {
    ...compiled.modules,
    ...compileSolutionProgram({ exercise, solution }, compiled).modules,
  };
  const entry = Object.keys(modules).find((path) => path !== compiledSolutionPath(exercise))!;
  const work = (ms: number) => void (clock += ms);
  const simulate = (step: () => void) => Array.from({ length: 1_000 }, () => (work(10), step()));
  await createModuleLoader(
    { entry, modules },
    { '#suite': () => ({ work, simulate }) },
    guard,
    (exports, specifier) => (specifier === '#suite' ? exports : recorder.watch(exports)),
  ).load(entry);
  expect(clock).toBeGreaterThan(timeLimitsMs.blocked);
  return Math.max(...[...heartbeats, clock].slice(1).map((time, index) => time - heartbeats[index]!));
}

it('sends a heartbeat between modules that are slow to load', async () => {
  const heartbeats: number[] = [];
  const guard = createLoopGuard(timeLimitsMs.loop, { heartbeat: () => void heartbeats.push(clock) });
  const slowModule = (dependency = '#suite') => ({
    body: "(require) => require('#suite').work()",
    imports: { '#suite': '#suite', dependency },
  });
  const modules = { '/a.js': slowModule('/b.js'), '/b.js': slowModule('/c.js'), '/c.js': slowModule() };
  const work = () => void (clock += 2_000);
  await createModuleLoader({ entry: '/a.js', modules }, { '#suite': () => ({ work }) }, guard).load('/a.js');
  expect(heartbeats).toEqual([2_000, 4_000]);
});

const loop = 'for (let i = 0; i < 40; i++);';
const repeat = (call: string) => `for (let i = 0; i < 1000; i++) { work(10); ${call}; }`;

describe('a suite that takes ten seconds', () => {
  it.each([
    ['a function', `export function f() { ${loop} }`, repeat('solution.f()')],
    ['a closure', `export const f = () => () => { ${loop} };`, `const g = solution.f(); ${repeat('g()')}`],
    [
      'an asynchronous class',
      `export class C { async f() { await 0; ${loop} } }`,
      `const c = new solution.C(); ${repeat('await c.f()')}`,
    ],
    ['a function in the simulator', `export function f() { ${loop} }`, 'simulate(solution.f);'],
    [
      'a class in the simulator',
      `export class C { #n = 0; f() { this.#n++; ${loop} } }`,
      'const c = new solution.C(); simulate(() => c.f());',
    ],
    [
      'a loop that calls slow fakes',
      'export async function f(fake) { for (let i = 0; i < 50; i++) await fake(); }',
      'await solution.f(async () => { for (let i = 0; i < 100; i++) work(2); });',
    ],
  ])('isn’t charged to %s', async (_, solution, test) => {
    expect(await longestSilence(solution, test)).toBeLessThan(timeLimitsMs.blocked);
  });
});

it.each([
  ['a method', 'export class C { f(fake) {\nfor (;;) fake(); } }'],
  [
    'an asynchronous method',
    'export class C { g() {} async f(fake) {\nfor (;;) { await fake(); this.g(); } } }',
  ],
])('an endless loop in %s is stopped and named, although it calls the suite', async (_, solution) => {
  const test = 'await new solution.C().f(() => { for (const ms of [1, 1, 1]) work(ms); });';
  await expect(longestSilence(solution, test)).rejects.toThrow('The loop on line 2 ');
  expect(clock).toBeLessThan(timeLimitsMs.total);
});

it.each([
  ['synchronous', 'f(work, n) { work(10); if (n > 0) this.f(work, n - 1); }'],
  [
    'asynchronous',
    `g() {} async f(work, n) { await work(10); this.g(); ${loop} if (n > 0) await this.f(work, n - 1); }`,
  ],
])('%s recursion in a class sends no heartbeat, so the watchdog stops it', async (_, methods) => {
  const silence = await longestSilence(
    `export class C { ${methods} }`,
    'await new solution.C().f(work, 400);',
  );
  expect(silence).toBeGreaterThan(timeLimitsMs.blocked);
});
