/** The parent process: starts the isolated child, relays its output, and connects it to the dependencies. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { startProcessSupervisor } from '../process-supervisor.ts';
import { connectToLocalPort, startDependencyProxy, type DependencyProxy } from './dependency-proxy.ts';
import { requireTestDatabase } from './production-safeguards.ts';
import { listSockets, listeningPorts } from './list-sockets.ts';
import type { ServiceTestOptions } from './run-experiments.ts';
import type { IsolatedRunResult, IsolatedRunMessage, IsolatedRunRequest } from './isolated-process.ts';
import type { ServiceTestReport } from './report-schema.ts';
import { isolationCommand } from './network-namespace.ts';

export interface TesterOutput {
  readonly print: (text: string) => void;
  /** Shows a progress line, which the next output replaces. */
  readonly showStatus: (text: string) => void;
}

/**
 * Tests the service that a config file describes, in a child process that can reach only the service's dependencies.
 * If it finds a bug, it writes an HTML report.
 *
 * @param command the command line that repeats the run, for the report
 * @throws Error if the service can't be tested, with a message for the user
 */
export async function testService(
  file: string,
  options: ServiceTestOptions,
  command: string,
  { print, showStatus }: TesterOutput,
): Promise<ServiceTestReport> {
  const path = resolve(file);
  if (!existsSync(path))
    throw new Error(`There’s no file ${path}. Run the command without a file name to create a config.`);
  // This throws on a system whose sockets can't be inspected, even with --unguarded.
  const listeners = listSockets().filter(({ remote }) => !remote);
  const isolation = options.unguarded ? [] : isolationCommand();
  if (options.artifacts) mkdirSync(options.artifacts, { recursive: true });
  const scratch = mkdtempSync(`${tmpdir()}/lockstep-mine-`);
  const processes = startProcessSupervisor(scratch, () => {});
  const hostPorts = options.unguarded ? [] : listeningPorts();
  const request: IsolatedRunRequest = { path, options, command, scratch, listeners, hostPorts };
  print(options.unguarded ? isolationOff : 'Network isolation: on');
  const [program, ...args] = [...isolation, process.execPath, ...entry, JSON.stringify(request)];
  const child = spawn(program!, args, {
    // Ctrl+C then reaches only this process, which shuts the child down.
    detached: true,
    env: { PATH: process.env['PATH'], HOME: scratch, ...variablesIn(path) },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  processes.guard(child);
  const forwarders: Promise<DependencyProxy>[] = [];
  try {
    let result = {
      error: 'Your config, or a module that it imports, exited the process.',
    } as IsolatedRunResult;
    let unsafe: Error | undefined;
    const forward = (port: number, address: string, server: Server) => {
      const allows = (bytes: Buffer) => {
        try {
          requireTestDatabase(bytes, address);
          return true;
        } catch (error) {
          unsafe = error as Error;
          return false;
        }
      };
      forwarders.push(
        startDependencyProxy({ variable: address, connect: () => connectToLocalPort(port), allows }, server),
      );
    };
    child.on('message', async (message: IsolatedRunMessage, handle) => {
      if ('print' in message) print(message.print);
      else if ('status' in message) showStatus(message.status);
      else if ('connect' in message)
        child.send({ id: message.id }, await connectToLocalPort(message.connect), () => {});
      else if ('forward' in message) forward(message.forward, message.address, handle as Server);
      else result = message;
    });
    await once(child, 'close');
    if (unsafe) throw unsafe;
    if ('report' in result) return result.report;
    throw new Error(result.error);
  } finally {
    for (const forwarder of await Promise.all(forwarders)) forwarder.close();
    const log = `${scratch}/service.log`;
    if (options.artifacts && existsSync(log)) copyFileSync(log, `${options.artifacts}/service.log`);
    await processes.end();
  }
}

const isolationOff =
  'Network isolation: off. Connections are checked once a second, so a short one can go unnoticed.';

/** The package is a single file, and runs without tsx. */
const entry = import.meta.url.endsWith('.ts')
  ? [
      ...['--import', pathToFileURL(createRequire(import.meta.url).resolve('tsx')).href],
      fileURLToPath(new URL('./package.entry.ts', import.meta.url)),
    ]
  : [fileURLToPath(import.meta.url)];

/**
 * The environment variables that the config file itself names. The modules that it imports must not see other
 * credentials.
 */
const variablesIn = (path: string): NodeJS.ProcessEnv =>
  Object.fromEntries(
    [...readFileSync(path, 'utf8').matchAll(/process\.env(?:\.|\[['"])(\w+)/g)].map(([, name]) => [
      name!,
      process.env[name!],
    ]),
  );
