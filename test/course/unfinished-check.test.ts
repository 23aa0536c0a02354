import { appendFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { afterAll, afterEach, beforeAll, expect, it, vi } from 'vitest';
import { grade } from '../../scripts/grade.ts';
import { exerciseFilePaths, readReferenceSolution } from '../../src/catalogue/catalogue.ts';
import { formatFirstProblem } from '../../src/grading/cli/format-scoreboard.ts';
import { executeInSandbox } from '../../src/grading/sandbox/process/execute.ts';
import { openSandbox } from '../../src/grading/sandbox/process/sandbox.ts';
import { timeLimitsMs } from '../../src/grading/verdict/time-limits.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

const id = 'state-machines/bank-account';
const course = mkdtempSync(`${tmpdir()}/lockstep-unfinished-`);
const { answer, suite } = exerciseFilePaths(id, course);
const limits = { ...timeLimitsMs };
const npmTest = () => grade({ exercises: [id] }, course);
const record = () => JSON.parse(readText(`${course}/.lockstep/progress.json`)).exercises;

beforeAll(async () => {
  for (const folder of ['docs', 'test/exercises', 'exercises'])
    await cp(`${repoRoot}/${folder}`, `${course}/${folder}`, { recursive: true });
  writeFileSync(answer, readReferenceSolution(id, course));
  await npmTest();
});
afterEach(() => {
  Object.assign(timeLimitsMs, limits);
  writeFileSync(suite, readText(exerciseFilePaths(id, repoRoot).suite));
});
afterAll(() => rmSync(course, { recursive: true }));

it.each([
  { code: 'for (;;) Math.abs(1);', total: 1, reason: 'It ran out of time' },
  {
    code: 'throw new Error("ours");',
    total: limits.total,
    reason: 'The tests crashed while loading (Error: ours)',
  },
])('keeps an exercise solved, and says “$reason”', async ({ code, total, reason }) => {
  const before = record();
  appendFileSync(suite, code);
  Object.assign(timeLimitsMs, { total });
  const result = await npmTest();
  const output = result.scoreboard.replaceAll(/\s+/g, ' ');
  expect(output).toContain('solved earlier, check unfinished');
  expect(output).toContain(reason);
  expect(output).not.toMatch(/failed|stricter/i);
  expect([result.code, record()]).toEqual([1, before]);

  const style = { good: String, bad: String, pending: String, quiet: String, strong: String };
  expect(formatFirstProblem(result.verdicts[0]!, style, 80)).toEqual([expect.stringContaining(reason)]);
});

const noLimits = { blocked: Infinity, total: Infinity };

it('tells a sandbox that was killed, even while idle, from one that ran out of memory', async () => {
  const source = '() => () => { for (const all = []; ; ) all.push(new Array(1e7).fill(0.5)); }';
  const { sandbox: killed } = await openSandbox({ source });
  killed.listener = vi.fn();
  killed.end();
  await vi.waitFor(() => expect(killed.listener).toHaveBeenCalled(), 60_000);
  expect(await executeInSandbox(killed, {}, noLimits, () => true)).toBe('crashed');

  const { sandbox } = await openSandbox({ source });
  expect(await executeInSandbox(sandbox, {}, noLimits, () => true)).toBe('out-of-memory');
});
