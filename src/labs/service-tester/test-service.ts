import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { openProcesses } from '../processes.ts';
import { connectLocal } from './database-proxy.ts';
import { connectionsOf, takenPorts } from './connections.ts';
import type { TestOptions } from './run-experiments.ts';
import type { LastMessage, Message, Order } from './isolated-process.ts';
import type { Result } from './reports.ts';
import { isolationCommand } from './network-namespace.ts';

export interface Screen {
  /** Prints lines that stay. */
  readonly say: (text: string) => void;
  /** Shows what happens at the moment. */
  readonly sayNow: (text: string) => void;
}

/**
 * Tests the service that a file describes, and writes a picture of each fault beside the file. This happens in a process
 * of its own, which reaches nothing but the servers in “behind”.
 *
 * @param command what the user has written before the options
 * @throws Error with a sentence for the user
 */
export async function testService(
  file: string,
  plan: TestOptions,
  command: string,
  { say, sayNow }: Screen,
): Promise<Result> {
  const path = resolve(file);
  if (!existsSync(path))
    throw new Error(`There is no file ${path}. Without a file, “mine” helps you to write one.`);
  // A system that does not tell is refused, with and without a wall.
  const listeners = connectionsOf().filter(({ far }) => !far);
  const wall = plan.unguarded ? [] : isolationCommand();
  if (plan.artifacts) mkdirSync(plan.artifacts, { recursive: true });
  const scratch = mkdtempSync(`${tmpdir()}/lockstep-mine-`);
  const processes = openProcesses(scratch, () => {});
  const beyond = plan.unguarded ? [] : takenPorts();
  const order: Order = { path, plan, command, scratch, listeners, beyond };
  say(plan.unguarded ? unguarded : guarded);
  const [program, ...words] = [...wall, process.execPath, ...entry, JSON.stringify(order)];
  const child = spawn(program!, words, {
    // Ctrl+C in a terminal reaches only this process, which then ends the other.
    detached: true,
    env: { PATH: process.env['PATH'], HOME: scratch, ...variablesIn(path) },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  processes.guard(child);
  try {
    let last = { error: 'Your file, or what it imports, has ended the test.' } as LastMessage;
    child.on('message', async (message: Message) => {
      if ('say' in message) say(message.say);
      else if ('now' in message) sayNow(message.now);
      else if ('port' in message)
        child.send({ nth: message.nth }, await connectLocal(message.port), () => {});
      else last = message;
    });
    // Nothing runs behind the wall any more.
    await once(child, 'close');
    if ('result' in last) return last.result;
    throw new Error(last.error);
  } finally {
    const log = `${scratch}/service.log`;
    if (plan.artifacts && existsSync(log)) copyFileSync(log, `${plan.artifacts}/service.log`);
    await processes.end();
  }
}

const guarded =
  'Your service reaches only the servers in “behind”, and the functions of your file reach only your service.';
const unguarded =
  'Unguarded: Lockstep looks once a second where your service is connected to, and does not see a short connection.';

/** The package is a single file, and runs without tsx. */
const entry = import.meta.url.endsWith('.ts')
  ? [
      ...['--import', pathToFileURL(createRequire(import.meta.url).resolve('tsx')).href],
      fileURLToPath(new URL('./package.entry.ts', import.meta.url)),
    ]
  : [fileURLToPath(import.meta.url)];

/** Those of the shell that the file itself reads. What it imports, such as a client, must not find the keys of others. */
const variablesIn = (path: string): NodeJS.ProcessEnv =>
  Object.fromEntries(
    [...readFileSync(path, 'utf8').matchAll(/process\.env(?:\.|\[['"])(\w+)/g)].map(([, name]) => [
      name!,
      process.env[name!],
    ]),
  );
