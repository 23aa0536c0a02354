// @module-tag sampled
import { beforeAll, describe, expect, it } from 'vitest';
import { openWorkerPool, type WorkerPool } from '../../src/grading/sandbox/process/worker-pool.ts';
import { formatConsoleOutput } from '../../src/grading/sandbox/format-console-output.ts';
import { simulatorMisuses } from './simulator-misuse.ts';

/**
 * Runs programs that misuse the simulator in the same worker as a live example. Each error message must name
 * the line or the node.
 */
let workers: WorkerPool;
beforeAll(async () => {
  workers = await openWorkerPool();
});
const outputOf = async (code: string) =>
  formatConsoleOutput(await workers.run({ '/example.ts': code }, '/example.ts'));

/** A program that simulates two nodes with this body of `step`, and prints the trace. */
const programWithStep = (step: string) => `
import { runScenario, parseScenario, send, setTimer } from '#course/sim';
const system = {
  nodes: ['n1', 'n2'],
  program: () => ({ init: () => ({ seen: [1] }), step: (state: any, input: any): any => { ${step} } }),
};
const { trace } = runScenario(system, parseScenario(''));
console.log(trace);`;

const programPrinting = (trace: string) => `console.log(${trace});`;

/**
 * test/e2e/live-examples.spec.ts also runs some of these programs in Chromium, to check that the page
 * survives them.
 */
describe.each(simulatorMisuses)('a live example with $name', ({ code, message, line }) => {
  it('reports a clear error with a line number', async () => {
    const last = (await workers.run({ '/example.ts': code }, '/example.ts')).at(-1)!;
    expect(last).toMatchObject({ type: 'failed', failure: { message: expect.stringMatching(message) } });
    expect(last.type === 'failed' && last.failure.line).toBe(line);
  });
});

describe('a live example that prints its run and does not check for failures', () => {
  it.each([
    [
      'whose node throws',
      programWithStep("throw new RangeError('no such term');"),
      /error: n1 threw while handling its start event: RangeError: no such term/,
    ],
    [
      'whose node changes its state in place',
      programWithStep('state.seen.push(2); return { state, effects: [] };'),
      /error: n1 mutated its input while handling its start event .* A step must return a new state/,
    ],
    [
      'whose node returns no effects',
      programWithStep('return { state };'),
      /error: n1 returned no list of effects/,
    ],
    [
      'whose node returns an unknown effect',
      programWithStep("return { state, effects: [{ kind: 'sned', to: 'n2' }] };"),
      /error: n1 returned an effect of unknown kind sned\. Did you mean send\?/,
    ],
    [
      'whose node sends to an unknown node',
      programWithStep("return { state, effects: [send('n9', 'hello')] };"),
      /error: n1 sent a message to n9, which doesn’t exist\. The nodes are n1, n2\./,
    ],
    [
      'whose run never settles',
      programWithStep("return { state, effects: [setTimer('again', 1)] };"),
      /error: The run is still going after 100000 events, .* n\d’s again timer fires next\. It might never end, so give it an end time/,
    ],
    [
      'that prints a trace of another version',
      programPrinting(
        "{ version: 9, seed: 1, nodes: ['a'], clients: [], script: [], events: [], omitted: 0 }",
      ),
      /error: This trace has version 9, but only version 1 is supported\./,
    ],
    [
      'that prints a trace with a damaged event',
      programPrinting(
        "{ version: 1, seed: 1, nodes: ['a'], clients: [], script: [], events: [{ at: 0 }], omitted: 0 }",
      ),
      /error: Event 0 of this trace has no kind or no time\./,
    ],
  ])('%s reports a clear error', async (_, code, pattern) => {
    expect(await outputOf(code)).toMatch(pattern);
  });
});
