import { beforeAll, describe, expect, it } from 'vitest';
import { openWorkers, type WorkerPool } from '../../src/grading/sandbox/process/workers.ts';
import { transcript } from '../../src/grading/sandbox/transcript.ts';
import { badWorlds } from './bad-worlds.ts';

/**
 * Mistakes that a learner can make with the simulated world, run in the same way as in the page. Each must be
 * reported in a sentence that names the line or the node.
 */
let workers: WorkerPool;
beforeAll(async () => {
  workers = await openWorkers();
});
const said = async (code: string) => transcript(await workers.run({ '/example.ts': code }, '/example.ts'));

/** Two nodes with this step. */
const node = (step: string) => `
import { runScenario, parseScenario, send, setTimer } from '#course/sim';
const system = {
  nodes: ['n1', 'n2'],
  program: () => ({ init: () => ({ seen: [1] }), step: (state: any, input: any): any => { ${step} } }),
};
const { trace } = runScenario(system, parseScenario(''));
console.log(trace);`;

const printed = (trace: string) => `console.log(${trace});`;

/**
 * test/e2e/live-examples.spec.ts runs the same programs in Chromium, followed by another one, to show that the page
 * still works.
 */
describe.each(badWorlds)('a live example with $name', ({ code, says, line }) => {
  it('reports it in a sentence, with a line of the program', async () => {
    const last = (await workers.run({ '/example.ts': code }, '/example.ts')).at(-1)!;
    expect(last).toMatchObject({ say: 'failed', failure: { message: expect.stringMatching(says) } });
    expect(last.say === 'failed' && last.failure.line).toBe(line);
  });
});

describe('a live example that prints its run and does not check for failures', () => {
  it.each([
    [
      'whose node throws',
      node("throw new RangeError('no such term');"),
      /error: n1 threw while handling its start event: RangeError: no such term/,
    ],
    [
      'whose node changes its state in place',
      node('state.seen.push(2); return { state, effects: [] };'),
      /error: n1 mutated its input while handling its start event .* A step must return a new state/,
    ],
    ['whose node returns no effects', node('return { state };'), /error: n1 returned no list of effects/],
    [
      'whose node returns an unknown effect',
      node("return { state, effects: [{ kind: 'sned', to: 'n2' }] };"),
      /error: n1 returned an effect of unknown kind sned\. Did you mean send\?/,
    ],
    [
      'whose node sends to an unknown node',
      node("return { state, effects: [send('n9', 'hello')] };"),
      /error: n1 sent a message to n9, which doesn’t exist\. The nodes are n1, n2\./,
    ],
    [
      'whose run never settles',
      node("return { state, effects: [setTimer('again', 1)] };"),
      /error: The run is still going after 100000 events, .* n\d’s again timer fires next\. It might never end, so give it an end time/,
    ],
    [
      'that prints a trace of another version',
      printed("{ version: 9, seed: 1, nodes: ['a'], clients: [], script: [], events: [], omitted: 0 }"),
      /error: This trace has version 9, but only version 1 is supported\./,
    ],
    [
      'that prints a trace with a damaged event',
      printed(
        "{ version: 1, seed: 1, nodes: ['a'], clients: [], script: [], events: [{ at: 0 }], omitted: 0 }",
      ),
      /error: Event 0 of this trace has no kind or no time\./,
    ],
  ])('%s reports it in a sentence', async (_, code, sentence) => {
    expect(await said(code)).toMatch(sentence);
  });
});
