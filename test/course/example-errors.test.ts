import { beforeAll, expect, it } from 'vitest';
import { formatConsoleOutput } from '../../src/grading/sandbox/format-console-output.ts';
import { openWorkerPool, type WorkerPool } from '../../src/grading/sandbox/process/worker-pool.ts';

/** Runs programs in the same worker as a live example. test/e2e/live-examples.spec.ts checks the page. */
let workers: WorkerPool;
beforeAll(async () => {
  workers = await openWorkerPool();
});
const outputOf = async (code: string) =>
  formatConsoleOutput(await workers.run({ '/example.ts': code }, '/example.ts'));

it.each([
  ['a thrown value that isn’t an Error', 'throw "a " + "string";', /^! .*a string/],
  ['a promise that never settles', 'await new Promise(() => {});', /^! .*will never settle/],
  ['an import of a missing file', 'import { x } from "./nothing.ts";\nconsole.log(x);', /^! .*nothing\.ts/],
  ['a Node API', 'process.exit(0);', /^! .*process is not defined.*also runs in the browser/],
])('a live example explains %s', async (_, code, message) => {
  expect(await outputOf(code)).toMatch(message);
});

it('a live example can run a loop of ten million iterations', async () => {
  expect(await outputOf('let n = 0;\nfor (let i = 0; i < 1e7; i++) n += 1;\nconsole.log(n);')).toBe(
    '10000000\n',
  );
});
