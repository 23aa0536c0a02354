/**
 * `npm run maintain -- bench stage`: measures indexing a trace, seeking in it, and the frame rate of the cluster lab with seven
 * servers and over 200 messages in flight. It needs Chromium and the built site (run `npm run build` first, with the same
 * LOCKSTEP_BASE_URL). Headless Chromium renders without a GPU, so a reader's browser can reach a higher frame rate.
 */
import { existsSync } from 'node:fs';
import { serveFolder } from '../../scripts/serve-folder.ts';
import { clusterFrameAt } from '../../src/figures/cluster/frame.ts';
import { playheadAfterEvents } from '../../src/figures/playhead.ts';
import { describeLatestStep, runRaftCluster } from '../../src/figures/testing.ts';
import { indexTrace } from '../../src/figures/trace-index.ts';
import { launchChromium } from '../e2e/support/chromium.ts';
import { basePath, buildFolder } from '../e2e/support/paths.ts';
import { checkTarget } from './exit-code.ts';
import { median } from './frames.ts';
import { labFrames } from './lab.ts';

if (!existsSync(`${buildFolder}/index.html`)) throw new Error('There is no build yet. Run: npm run build');

const timed = (work: () => unknown) => {
  const start = performance.now();
  work();
  return performance.now() - start;
};

const requests = Array.from(
  { length: 300 },
  (_, at) => `at ${300 + at * 20}ms client c sends add x ${at} to n1`,
);
const long = runRaftCluster(7, `latency 5ms to 15ms\nloss 2%\n${requests.join('\n')}\nuntil 9s`);
const trace = { ...long, events: long.events.slice(0, 20_000) };
const frames = indexTrace(trace);
const moments = Array.from({ length: 1_000 }, (_, at) =>
  playheadAfterEvents(frames, (at * 7_919) % trace.events.length),
);

console.log(`a run of ${trace.events.length} events, medians`);
const rows: readonly (readonly [name: string, ms: number, targetMs: number])[] = [
  ['index', median(Array.from({ length: 15 }, () => timed(() => indexTrace(trace)))), 100],
  ['seek', median(moments.map((moment) => timed(() => clusterFrameAt(frames, moment)))), 1],
  ['caption', median(moments.map(({ event }) => timed(() => describeLatestStep(frames, event)))), 1],
];
for (const [name, ms, targetMs] of rows)
  console.log(
    `  ${name.padEnd(10)}${ms.toFixed(2)} ms  at most ${targetMs} ms  ${checkTarget(ms <= targetMs)}`,
  );

const browser = await launchChromium();
const served = await serveFolder(buildFolder, { base: basePath });
const site = served.origin + basePath.slice(0, -1);
for (const width of [1_440, 390])
  console.log(`${width} px, cluster lab, ${await labFrames(browser, site, width)}`);
await browser.close();
served.close();
