/**
 * `npm run maintain -- bench start`: how long `npm start` takes until the first lesson shows its heading, on the clock and of
 * processor time: in a fresh clone, and with what the first start has stored. For Linux.
 */
import { execFileSync, spawn } from 'node:child_process';
import { rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { root } from '../../src/lib/node/repo-root.ts';
import { launch } from '../e2e/browser.ts';
import { lessonPaths } from './lesson-scripts.ts';

const port = 4787;
const stored = ['.docusaurus', 'node_modules/.cache', '.lockstep/built', '.lockstep/static'];
const browser = await launch();

for (const folder of stored) rmSync(`${root}/${folder}`, { recursive: true, force: true });
await start('fresh');
await start('again');
await browser.close();

async function start(name: string): Promise<void> {
  const begin = performance.now();
  const options = ['start', '--port', `${port}`, '--no-open'];
  const server = spawn('node_modules/.bin/docusaurus', options, {
    cwd: root,
    stdio: 'ignore',
    detached: true,
  });
  try {
    const page = await browser.newPage();
    const visit = () => page.goto(`http://localhost:${port}${lessonPaths()[0]}`).catch(() => undefined);
    while (!(await visit())?.ok()) {
      if (server.exitCode !== null) throw new Error('The dev server exited. Run `npm start` to see why.');
      await setTimeout(50);
    }
    await page.locator('h1').waitFor({ timeout: 300_000 });
    const seconds = (performance.now() - begin) / 1000;
    console.log(`${name}  ${seconds.toFixed(1)} s, ${processorTime(server.pid!)} s of a processor`);
    await page.close();
  } finally {
    if (server.exitCode === null) process.kill(-server.pid!);
  }
  await new Promise((ended) => server.on('close', ended));
}

/** In seconds, of all processes in a group. */
function processorTime(group: number): number {
  const lines = execFileSync('ps', ['-eo', 'pgid=,cputimes='], { encoding: 'utf8' }).trim().split('\n');
  const processes = lines.map((line) => line.trim().split(/\s+/).map(Number));
  return processes.reduce((sum, [of, seconds]) => (of === group ? sum + seconds! : sum), 0);
}
