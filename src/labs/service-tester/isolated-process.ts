/** The process that reads a description and tests its service. Where the system can, it runs behind a wall. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { basename, dirname, extname, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { openProcesses } from '../processes.ts';
import { connectLocal } from './database-proxy.ts';
import type { Connection } from './connections.ts';
import { experiments } from './experiments.ts';
import { runExperiments, type Ending, type TestOptions } from './run-experiments.ts';
import { isPage, pageOf } from './html-report.ts';
import { resultOf, type Result } from './reports.ts';
import { prepare, type Machine } from './service-process.ts';
import { requireService } from './config.ts';

export interface Order {
  /** The path of the description. */
  readonly path: string;
  readonly plan: TestOptions;
  /** What the user has written before the options. */
  readonly command: string;
  /** An empty folder for this run. */
  readonly scratch: string;
  readonly listeners: readonly Connection[];
  /** The ports on the other side of the wall at which somebody listens. Empty if there is no wall. */
  readonly beyond: readonly number[];
}

/** To the lab. */
export type Message =
  | { readonly say: string }
  /** What happens at the moment. */
  | { readonly now: string }
  /** Asks for a connection to a port beyond the wall. The answer has the same number. */
  | { readonly port: number; readonly nth: number }
  | LastMessage;

export type LastMessage = { readonly result: Result } | { readonly error: string };

const tell = (message: Message) => void process.send!(message);

/** What still runs behind the wall ends with this process. */
const leave = (message: LastMessage) =>
  void process.send!(message, undefined, undefined, () => process.exit());

export async function testInside(order: Order): Promise<void> {
  // It never outlives the lab.
  process.on('disconnect', () => process.exit());
  process.on('uncaughtException', ({ stack = '' }) => leave({ error: stack }));
  for (const port of order.beyond) standInFor(port);
  await test(order).then(
    (result) => leave({ result }),
    (error: Error) => leave({ error: error.message }),
  );
}

/** Takes the place of a server beyond the wall, so that the lab can name it when somebody calls it. */
const standInFor = (port: number) =>
  createServer(({ localAddress = '' }) =>
    leave({
      error: `Your service or your file has called ${localAddress.replace('::ffff:', '')}:${port}, and Lockstep has sent nothing there. The service must take such an address from a variable, which you name in “behind”. The functions of your file may call only the address that they get as “url”.`,
    }),
  )
    .on('error', () => {})
    .listen(port);

async function test({ path, plan, command, scratch, listeners, beyond }: Order): Promise<Result> {
  if (plan.only !== undefined && !experiments.some(({ name }) => name === plan.only!.split(':')[0]))
    throw new Error(
      `There is no experiment “${plan.only}”. Choose one of ${experiments.map(({ name }) => name).join(', ')}.`,
    );
  const service = requireService(await load(path));
  const folder = resolve(dirname(path), service.cwd ?? '.');
  if (!existsSync(folder)) throw new Error(`There is no folder ${folder}. Correct “cwd” in your file.`);
  const picture = resolve(plan.artifacts ?? dirname(path), `${basename(path, extname(path))}.html`);
  // It shows a fault of an earlier run.
  if (existsSync(picture) && isPage(readFileSync(picture, 'utf8'))) rmSync(picture);
  const say = (text: string) => tell({ say: text });
  const began = performance.now();
  const processes = openProcesses(undefined, () => {});
  const running = await prepare(service, folder, scratch, processes, { listeners, reach: reachFrom(beyond) });
  try {
    const report = await Promise.race([
      runExperiments(service, running, plan, { tell: say, now: (text) => tell({ now: text }) }),
      running.danger,
    ]);
    const { found, outcomes } = report;
    const result = resultOf(report, command);
    for (const { text } of result.faults) say(`\n${text}`);
    if (found.length > 0) {
      writeFileSync(picture, pageOf(found));
      say(`\nThe run as a picture: ${relative('.', picture)}`);
    }
    const seconds = ((performance.now() - began) / 1000).toFixed(0);
    const missed = outcomes.filter(({ state }) => state === 'missed').length;
    const left =
      missed > 0 ? ` ${missed} of ${outcomes.length} experiments were not tried or not finished.` : '';
    say(
      `\n${heads[result.ending](found.length)}, after ${seconds} seconds and ${running.starts === 1 ? 'one start' : `${running.starts} starts`} of the service.${left}`,
    );
    return result;
  } finally {
    await running.close();
    await processes.end();
  }
}

const heads: Readonly<Record<Ending, (count: number) => string>> = {
  right: () => 'Nothing found',
  faulty: (count) => `Faults found: ${count}`,
  untested: () => 'Nothing found so far',
};

function reachFrom(beyond: readonly number[]): Machine['reach'] {
  const waiting = new Map<number, (socket: Socket | undefined) => void>();
  process.on('message', ({ nth }: { nth: number }, socket: Socket | undefined) => waiting.get(nth)!(socket));
  let asked = 0;
  const borrow = (port: number) =>
    new Promise<Socket | undefined>((resolve) => {
      waiting.set((asked += 1), resolve);
      tell({ port, nth: asked });
    });
  // A server that the description itself has opened is on this side.
  return async (port) => (beyond.includes(port) ? undefined : await connectLocal(port)) ?? borrow(port);
}

async function load(path: string): Promise<unknown> {
  try {
    const { default: value } = (await import(pathToFileURL(path).href)) as { default?: unknown };
    // In a folder without “type: module”, the file is a CommonJS module.
    return (value as { default?: unknown } | undefined)?.default ?? value;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_UNKNOWN_FILE_EXTENSION') throw error;
    throw new Error(
      `This version of Node cannot read TypeScript. Rename ${basename(path)} to ${basename(path, extname(path))}.mjs, or use Node 24.`,
      { cause: error },
    );
  }
}
