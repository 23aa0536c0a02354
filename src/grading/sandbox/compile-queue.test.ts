import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { openCompiler, type CompilerWorker } from './compile-queue.ts';
import type { PreparedJob } from './compile-job.ts';
import type { SandboxJob } from './protocol.ts';
import { compileTimeoutFailure } from './compile-timeout.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const job = (entry: string): SandboxJob => ({ do: 'run', files: {}, entry });
const compiled = { response: { say: 'cleared' } } as const;

function setUp() {
  const workers: (CompilerWorker & { reply(): void })[] = [];
  const results: [id: number, prepared: PreparedJob][] = [];
  const compiler = openCompiler(() => {
    const worker = {
      postMessage: vi.fn(),
      terminate: vi.fn(),
      onmessage: null as ((event: { data: unknown }) => void) | null,
      onerror: null,
      reply: () => worker.onmessage?.({ data: compiled }),
    };
    workers.push(worker);
    return worker;
  }, 1_000);
  const compile = (id: number) =>
    compiler.compile(id, job(`/${id}.ts`), (result) => results.push([id, result]));
  return { workers, results, compile, cancel: compiler.cancel };
}

it('stops a compilation that takes too long, and gives the next job to a new worker', () => {
  const { workers, results, compile } = setUp();
  compile(1);
  compile(2);
  vi.advanceTimersByTime(1_100);
  expect(workers[0]!.terminate).toHaveBeenCalled();
  expect(workers[1]!.postMessage).toHaveBeenCalledExactlyOnceWith(job('/2.ts'));
  workers[0]!.reply();
  expect(results).toEqual([[1, { response: { say: 'failed', failure: compileTimeoutFailure } }]]);
  workers[1]!.reply();
  expect(results[1]).toEqual([2, compiled]);
});

it('drops canceled jobs, and keeps the worker', () => {
  const { workers, results, compile, cancel } = setUp();
  for (const id of [1, 2, 3]) compile(id);
  expect([cancel(1), cancel(2), cancel(4)]).toEqual([true, true, false]);
  workers[0]!.reply();
  expect(workers[0]!.postMessage).toHaveBeenLastCalledWith(job('/3.ts'));
  workers[0]!.reply();
  vi.advanceTimersByTime(5_000);
  expect(results).toEqual([[3, compiled]]);
  expect(workers[0]!.terminate).not.toHaveBeenCalled();
});
