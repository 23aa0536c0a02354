/** The child process that loads the config and tests the service. Where possible, it runs in a network namespace. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server, type Socket } from 'node:net';
import { basename, dirname, extname, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { startProcessSupervisor } from '../process-supervisor.ts';
import { parseConfig } from './config.ts';
import type { TcpSocketInfo } from './list-sockets.ts';
import { connectToLocalPort } from './dependency-proxy.ts';
import { experiments, findExperiment } from './experiments.ts';
import { isHtmlReport, renderHtmlReport } from './html-report.ts';
import type { ServiceTestReport } from './report-schema.ts';
import { createReport } from './json-junit-reports.ts';
import { runExperiments, type ServiceTestOptions } from './run-experiments.ts';
import { createServiceUnderTest, type HostNetwork } from './service-process.ts';
import { formatFinding, formatExperimentOutcome, formatVerdictLine } from './text-report.ts';

/** The child's input, passed as JSON on its command line. */
export interface IsolatedRunRequest {
  /** The absolute path of the config file. */
  readonly path: string;
  readonly options: ServiceTestOptions;
  /** The command line that repeats the run. */
  readonly command: string;
  /** An empty folder for this run. */
  readonly scratch: string;
  /** The host's listening sockets, with their programs. */
  readonly listeners: readonly TcpSocketInfo[];
  /** The ports in use on the host. Empty without network isolation. */
  readonly hostPorts: readonly number[];
}

/** An IPC message from the child to its parent. */
export type IsolatedRunMessage =
  | { readonly print: string }
  | { readonly status: string }
  /** Requests a socket that's connected to a port of the host. The reply has the same `id`. */
  | { readonly connect: number; readonly id: number }
  /** Comes with a listening server, whose connections the parent forwards to this dependency. */
  | { readonly forward: number; readonly address: string }
  | IsolatedRunResult;

export type IsolatedRunResult = { readonly report: ServiceTestReport } | { readonly error: string };

const send = (message: IsolatedRunMessage) => void process.send!(message);
const print = (text: string) => send({ print: text });

/** Everything else in the namespace ends with this process. */
const exitWith = (result: IsolatedRunResult) =>
  void process.send!(result, undefined, undefined, () => process.exit());

/** Runs the test, sends the result to the parent, and exits. */
export async function runIsolated(request: IsolatedRunRequest): Promise<void> {
  process.on('disconnect', () => process.exit());
  process.on('uncaughtException', ({ stack = '' }) => exitWith({ error: stack }));
  const tripwires = new Map(request.hostPorts.map((port) => [port, startTripwire(port)]));
  await run(request, tripwires).then(
    (report) => exitWith({ report }),
    (error: Error) => exitWith({ error: error.message }),
  );
}

/** Listens on the port of one of the host's servers, so that an attempt to reach it gets a clear error. */
const startTripwire = (port: number): Server =>
  createServer(({ localAddress = '' }) =>
    exitWith({
      error: `Network isolation blocked a connection to ${localAddress.replace('::ffff:', '')}:${port} from your service or your config. If that’s a test server, list its address in “dependencies”. The service must read the address from that variable. Your config can connect to it in “setup”, “open” and “balance”, but not while the file is loading.`,
    }),
  )
    .on('error', () => {})
    .listen(port);

async function run(
  { path, options, command, scratch, listeners, hostPorts }: IsolatedRunRequest,
  tripwires: Map<number, Server>,
): Promise<ServiceTestReport> {
  if (options.only !== undefined && !findExperiment(options.only.split(':')[0]!))
    throw new Error(
      `There’s no experiment “${options.only}”. Choose one of ${experiments.map(({ name }) => name).join(', ')}.`,
    );
  const config = parseConfig(await load(path));
  const folder = resolve(dirname(path), config.cwd ?? '.');
  if (!existsSync(folder)) throw new Error(`There’s no folder ${folder}. Correct “cwd” in your config.`);
  const htmlFile = resolve(options.artifacts ?? dirname(path), `${basename(path, extname(path))}.html`);
  // The report of an earlier run would be misleading.
  if (existsSync(htmlFile) && isHtmlReport(readFileSync(htmlFile, 'utf8'))) rmSync(htmlFile);
  const startedAt = performance.now();
  const processes = startProcessSupervisor(undefined, () => {});
  const host = { listeners, connect: createHostConnector(hostPorts) };
  const service = await createServiceUnderTest(config, folder, scratch, processes, host);
  try {
    // Let the config reach the dependencies at their real addresses, without faults. The parent does the forwarding,
    // because a seed script that's run with execSync blocks this process.
    for (const { port, address } of service.dependencies) {
      const server = tripwires.get(port);
      tripwires.delete(port);
      if (!server?.listening) continue;
      await new Promise((sent) => process.send!({ forward: port, address }, server, undefined, sent));
      server.close();
    }
    const results = await Promise.race([
      runExperiments(config, service, options, {
        onStatus: (status) => send({ status }),
        onOutcome: (outcome) => print(formatExperimentOutcome(outcome)),
        onFinding: (finding) => print(`\n${formatFinding(finding, command)}\n`),
      }),
      service.aborted,
    ]);
    if (results.fixed.length > 0)
      print(`No longer failing: ${results.fixed.join(', ')}. Remove that from “known” in your config.`);
    if (results.findings.length > 0) {
      writeFileSync(htmlFile, renderHtmlReport(results.findings));
      print(`Sequence diagram: ${relative('.', htmlFile)}`);
    }
    const report = createReport(results, command);
    print(`\n${formatVerdictLine(report, (performance.now() - startedAt) / 1_000)}`);
    return report;
  } finally {
    await service.close();
    await processes.end();
  }
}

/** A socket keeps its network when it's passed to another process, so the parent can connect on the child's behalf. */
function createHostConnector(hostPorts: readonly number[]): HostNetwork['connect'] {
  const pending = new Map<number, (socket: Socket | undefined) => void>();
  process.on('message', ({ id }: { id: number }, socket: Socket | undefined) => pending.get(id)!(socket));
  const connectThroughParent = (port: number) =>
    new Promise<Socket | undefined>((resolve) => {
      const id = pending.size;
      pending.set(id, resolve);
      send({ connect: port, id });
    });
  // A server that the config itself has started is inside the namespace.
  return async (port) =>
    (hostPorts.includes(port) ? undefined : await connectToLocalPort(port)) ?? connectThroughParent(port);
}

async function load(path: string): Promise<unknown> {
  try {
    const { default: value } = (await import(pathToFileURL(path).href)) as { default?: unknown };
    // In a folder without “type: module”, the file is a CommonJS module.
    return (value as { default?: unknown } | undefined)?.default ?? value;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_UNKNOWN_FILE_EXTENSION') throw error;
    throw new Error(
      `This version of Node can’t load TypeScript. Rename ${basename(path)} to ${basename(path, extname(path))}.mjs, or use Node 24.`,
      { cause: error },
    );
  }
}
