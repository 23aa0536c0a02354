import type { Locator, Page } from 'playwright-core';
import { beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { sentenceOf } from '../../src/figures/describe-event.ts';
import { indexTrace } from '../../src/figures/trace-index.ts';
import { readText } from '../../src/lib/node/read-text.ts';
import { openWorkers } from '../../src/grading/sandbox/process/workers.ts';
import type { Trace } from '../../src/sim/trace/trace.ts';
import { readExamples } from '../course/examples.ts';
import { onePage } from './browser.ts';
import { editorOf, openPage, press, type } from './learner.ts';
import { lessonPath } from './paths.ts';

/**
 * A run of the simulated world that a live example prints is drawn below its console, and no printed value can break
 * the page.
 */
let region: Locator;
let editor: Locator;

/** An example that draws a run of fewer than 30 events: the page shows so many in words at once. */
const drawing = readExamples().find(({ expectation }) =>
  /^A run of [12]?\d events .* drawn below\.$/m.test(readText(expectation)),
)!;
/** The same run in Node, event by event. */
let told: readonly string[];
beforeAll(async () => {
  const messages = await (await openWorkers()).run(drawing.files, drawing.entry);
  const { trace } = messages.find(({ say }) => say === 'trace') as { trace: Trace };
  const frames = indexTrace(trace);
  told = trace.events.map((_, event) => sentenceOf(frames, event));
});

const consoleOf = () => region.getByRole('log', { name: 'Output' }).innerText();
/** The events of the picture in words; none before it is drawn. */
async function events(): Promise<readonly string[]> {
  const everything = region.getByRole('button', { name: 'Everything', expanded: false });
  if (await everything.count()) await everything.click();
  const words = region.getByRole('tab', { name: 'Text description' });
  if (await words.count()) await words.click();
  return region.getByRole('tabpanel').getByRole('listitem').getByRole('button').allInnerTexts();
}

const exampleIn = (page: Page) => page.getByRole('region', { name: `Live example: ${drawing.title}` });
const page = onePage(async (browser) => {
  const page = await openPage(browser, lessonPath(drawing.lesson));
  await editorOf(exampleIn(page));
  const uncover = exampleIn(page).getByRole('button', { name: 'Skip it and run the code' });
  if (await uncover.isVisible()) await uncover.click();
  return page;
});
beforeEach(async () => {
  region = exampleIn(page());
  editor = await editorOf(region);
});

async function run(code: string) {
  await type(editor, code);
  await region.getByRole('button', { name: 'Run', exact: true }).click();
}

describe('the run of a live example', () => {
  it('is shown below the console, event by event', async () => {
    await expect.poll(consoleOf).toContain(`A run of ${told.length} events`);
    await expect.poll(events).toEqual(told);
  });

  it('changes with the learner’s own code', async () => {
    await run(`import { createWorld, send, type Program } from '#course/sim';
const node: Program<null, string> = {
  init: () => null,
  step: (state, input) => ({ state, effects: input.kind === 'start' ? [send('n2', 'my own')] : [] }),
};
const world = createWorld({ seed: 1, nodes: { n1: node, n2: { ...node, step: (state) => ({ state, effects: [] }) } } });
world.run();
console.log(world.trace());`);
    await expect
      .poll(events)
      .toEqual([
        'n1 starts.',
        'n1 sends #1 “my own” to n2.',
        'n2 starts.',
        'n2 receives #1 “my own” from n1.',
      ]);
  });

  it('disappears with a program that prints none', async () => {
    await run('console.log("no run");');
    await expect.poll(consoleOf).toContain('no run');
    await expect.poll(() => region.innerText()).toContain('console.log(trace)');
  });

  it.each([
    ['of another version', '{ version: 2, seed: 1, nodes: [], events: [] }', /version 2, but only version 1/],
    [
      'whose events make no sense',
      '{ version: 1, seed: 1, nodes: ["a"], clients: [], script: [], omitted: 0, events: [{ kind: "bang", at: 0 }, { kind: "deliver", at: -1, node: 7, id: "x" }] }',
      /Event 0 of this trace is a “bang”, which is not a known kind of event\./,
    ],
    [
      'of 50,000 events',
      '{ version: 1, seed: 1, nodes: ["a"], clients: [], script: [], omitted: 0, events: Array.from({ length: 5e4 }, (_, at) => ({ kind: "note", node: "a", at, text: "tick" })) }',
      /the first 20,000 are drawn below/,
    ],
  ])('%s leaves the page working', async (_name, trace, sentence) => {
    await run(`console.log(${trace} as unknown);`);
    await expect.poll(consoleOf).toMatch(sentence);
    await run('console.log("still", "here");');
    await expect.poll(consoleOf).toContain('still here');
  });

  it('returns with the lesson’s code', async () => {
    await press(region, 'Reset');
    await expect.poll(events).toEqual(told);
  });
});
