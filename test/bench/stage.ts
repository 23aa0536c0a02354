/**
 * `npm run maintain -- bench stage`: measures indexing a trace, seeking in it, and the frames of the cluster lab with seven
 * servers and over 200 messages in flight. It needs Chromium and the built site (run `npm run build` first, with the same
 * LOCKSTEP_BASE_URL).
 */
import { serveFolder } from '../../scripts/serve-folder.ts';
import { clusterFrameAt } from '../../src/figures/cluster/frame.ts';
import { playheadAfterEvents } from '../../src/figures/playhead.ts';
import { describeLatestStep, runRaftCluster } from '../../src/figures/testing.ts';
import { indexTrace } from '../../src/figures/trace-index.ts';
import { launchChromium } from '../e2e/support/chromium.ts';
import { basePath } from '../e2e/support/paths.ts';
import { cpuMsPerFrame, playCircles } from './frames.ts';
import { playLab } from './lab.ts';
import { compare, cpuMs } from './measure.ts';
import { builtSite } from './serve.ts';
import { checkRatio } from './targets.ts';

const served = await serveFolder(builtSite(), { base: basePath });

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
const rows: readonly (readonly [name: string, work: () => unknown, atMost: number])[] = [
  ['index', () => indexTrace(trace), 0.5],
  ['1,000 seeks', () => moments.map((moment) => clusterFrameAt(frames, moment)), 1.2],
  ['1,000 captions', () => moments.map(({ event }) => describeLatestStep(frames, event)), 0.1],
];
const copyEvents = () => structuredClone(trace.events);
for (const [name, work, atMost] of rows)
  checkRatio(name, await compare(7, (side) => cpuMs(side === 'ours' ? work : copyEvents)), { atMost });

const browser = await launchChromium();
for (const width of [1_440, 390]) {
  const frame = await compare(1, async (side) => {
    const page = await browser.newPage({ viewport: { width, height: 900 }, serviceWorkers: 'block' });
    await (side === 'ours' ? playLab(page, served.origin + basePath.slice(0, -1)) : playCircles(page));
    return cpuMsPerFrame(page).finally(() => page.close());
  });
  checkRatio(`a frame of the cluster lab, ${width} px`, frame, { atMost: 2.5 });
}
await browser.close();
served.close();
