/**
 * Supervises the service under test: starts, kills and restarts its instances, and monitors their
 * connections.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ProcessSupervisor } from '../process-supervisor.ts';
import {
  connectToLocalPort,
  startDependencyProxy,
  type DependencyProxy,
  type StatementListener,
} from './dependency-proxy.ts';
import { listSockets, processesWithHome, type TcpSocketInfo } from './list-sockets.ts';
import { startHttpProxy, type HttpProxy } from './http-proxy.ts';
import { condenseLog } from './condense-log.ts';
import {
  tlsRequiredMessage,
  isBareHostName,
  isRedis,
  validatedDependencyPort,
  detectServerProduct,
  requireLocalAddress,
  requireTestDatabase,
  requireTestRedis,
  describeStrayConnection,
  redirectToLocalPort,
} from './production-safeguards.ts';
import type { ServiceConfig } from './config.ts';

/** The running service, with a proxy in front of it and one in front of each dependency. */
export interface ServiceUnderTest {
  readonly httpProxy: HttpProxy;
  /** The address of the HTTP proxy. */
  readonly url: string;
  readonly hasDependencies: boolean;
  /** The validated dependencies: the real port of each, and its address as written in the config. */
  readonly dependencies: readonly { readonly port: number; readonly address: string }[];
  /** How many times an instance has been started. */
  readonly starts: number;
  /** Rejects when a safety check stops the service, for example because it connected to another machine. */
  readonly aborted: Promise<never>;
  /** Called when the service exits without being killed. It's then restarted, as a supervisor would do. */
  onCrash: (reason: string) => void;
  /** Records the statements to all dependencies. */
  onStatement: StatementListener;
  /** Injects faults at statements. Starting the service clears it. */
  interceptor: StatementListener | undefined;
  /** The service's stdout and stderr since the start of the run. */
  output(): Buffer;
  /**
   * Starts this many instances, which get requests round-robin.
   *
   * @throws Error if one exits, or doesn't listen within two minutes
   */
  start(instances: number): Promise<void>;
  /** Resolves when a restart after a crash has finished. */
  ready(): Promise<void>;
  /** Sends SIGKILL to all instances, synchronously. */
  killNow(): void;
  /** Kills all instances, and waits until their ports are free. */
  kill(): Promise<void>;
  /** @throws Error if the service is connected to anything but the proxies. It's then killed. */
  checkConnections(): void;
  /** The last lines of the service's output, with hints about common setup problems. */
  diagnostics(): string;
  close(): Promise<void>;
}

/** The host's network, as seen from inside the network namespace. */
export interface HostNetwork {
  readonly listeners: readonly TcpSocketInfo[];
  /** Connects to a port of the host. Resolves with undefined if nothing listens there. */
  connect(port: number): Promise<Socket | undefined>;
}

/** A connection check blocks the event loop for about 30 ms. */
const connectionCheckIntervalMs = 1_000;
const startupPollsPerCheck = 30;
/** A Java service on a busy machine can need this long. */
const startTimeoutMs = 120_000;

/**
 * Validates the dependencies and starts the proxies, but not yet the service.
 *
 * @param folder the service's working directory
 * @param scratch an empty folder for this run
 * @throws Error if a dependency isn't a local test server, or isn't running
 */
export async function createServiceUnderTest(
  config: ServiceConfig,
  folder: string,
  scratch: string,
  processes: ProcessSupervisor,
  host: HostNetwork,
): Promise<ServiceUnderTest> {
  const home = `${scratch}/home`;
  mkdirSync(home, { recursive: true });
  const env: Record<string, string> = {};
  const proxies: DependencyProxy[] = [];
  for (const [name, value] of Object.entries(config.env ?? {})) {
    requireLocalAddress(name, value);
    env[name] = value.replaceAll('{folder}', scratch);
  }
  let rejectAborted: (error: Error) => void = () => {};
  const aborted = new Promise<never>((_, reject) => (rejectAborted = reject));
  aborted.catch(() => {});
  let isClosed = false;
  const stop = (error: Error) => {
    isClosed = true;
    killNow();
    rejectAborted(error);
  };
  const addresses = Object.entries(config.dependencies ?? {});
  const dependencies: { port: number; address: string }[] = [];
  for (const [name, value] of addresses) {
    if (isBareHostName(value) && addresses.some(([other]) => other.endsWith('PORT'))) {
      requireLocalAddress(name, `tcp://${value}`);
      env[name] = '127.0.0.1';
      continue;
    }
    const port = validatedDependencyPort(name, value, () => host.listeners);
    const server = await host.connect(port);
    if (!server)
      throw new Error(`${name} points to port ${port}, where nothing is listening. Start that server first.`);
    if (isRedis(name, value)) await requireTestRedis(name, value, server);
    else server.destroy();
    dependencies.push({ port, address: value });
    const proxy = await startDependencyProxy({
      variable: name,
      product: detectServerProduct(value, port),
      connect: () => host.connect(port),
      allows(bytes) {
        try {
          requireTestDatabase(bytes, value);
          return true;
        } catch (error) {
          stop(error as Error);
          return false;
        }
      },
      onStatement(statement, connection) {
        service.onStatement(statement, connection);
        service.interceptor?.(statement, connection);
      },
    });
    proxies.push(proxy);
    env[name] = name.endsWith('PORT') ? String(proxy.port) : redirectToLocalPort(value, proxy.port);
  }

  let instances: { readonly child: ChildProcess; readonly port: number }[] = [];
  let turn = 0;
  let restart = Promise.resolve();
  const httpProxy = await startHttpProxy(() => instances[(turn += 1) % instances.length]?.port);
  const proxyPorts = [httpProxy, ...proxies].map(({ port }) => port);

  let exited: Promise<unknown> = Promise.resolve();
  const killNow = () => {
    const killed = instances;
    instances = [];
    for (const { child } of killed) sigkill(-child.pid!);
    // Processes can leave their group, for example with `setsid`.
    for (const pid of processesWithHome(home)) sigkill(pid);
    exited = Promise.all([exited, ...killed.map(({ child, port }) => waitForExit(child, port))]);
  };
  const checkConnections = () => {
    const groups = instances.map(({ child }) => child.pid!);
    const stray = groups.length > 0 ? describeStrayConnection(listSockets(groups), proxyPorts) : undefined;
    // A driver that only prefers TLS reconnects without it immediately.
    const requiresTls = proxies.some(
      ({ tlsRequiredAt = Infinity }) => performance.now() - tlsRequiredAt > 1_000,
    );
    const problem = stray ?? (requiresTls ? tlsRequiredMessage : undefined);
    if (problem === undefined) return;
    killNow();
    throw new Error(problem);
  };
  const log = `${scratch}/service.log`;
  const diagnostics = () => {
    const printed = condenseLog(String(service.output())).slice(-15);
    return [
      ...printed,
      ...(proxies.some(({ tlsRequiredAt }) => tlsRequiredAt) ? [tlsRequiredMessage] : []),
      ...([config.start, ...printed].some((line) => containers.test(line)) ? [containerHint] : []),
    ].join('\n');
  };
  const monitor = setInterval(() => {
    try {
      checkConnections();
    } catch (error) {
      stop(error as Error);
    }
  }, connectionCheckIntervalMs);

  async function startOne(): Promise<void> {
    service.starts += 1;
    // Each start gets a new port, because the old one can still be in use.
    const port = config.port ?? (await freePort());
    if (await isListening(port))
      throw new Error(`Port ${port} is in use. Stop the program that’s listening on it.`);
    // An experiment can still be running during shutdown.
    if (isClosed) throw new Error('The test has stopped.');
    const child = launch(config.start, folder, scratch, { HOME: home, ...env, PORT: String(port) });
    // The command's child processes can outlive it.
    child.once('exit', () => sigkill(-child.pid!));
    processes.guard(child);
    const instance = { child, port };
    instances.push(instance);
    const end = performance.now() + startTimeoutMs;
    for (let round = 1; !(await isListening(port)); round++) {
      await sleep(5);
      if (!instances.includes(instance)) return;
      // Many services run migrations before they listen.
      if (round % startupPollsPerCheck === 0) checkConnections();
      const hasEnded = child.exitCode !== null || child.signalCode !== null;
      if (hasEnded || performance.now() > end)
        throw new Error(
          `The service ${hasEnded ? 'exited during startup' : `didn’t listen on port ${port} within two minutes`}: ${config.start}\n${diagnostics()}`,
        );
    }
    if (!listSockets([child.pid!]).some((socket) => !socket.remote && socket.port === port)) {
      if (!(await isListening(port)))
        throw new Error(`The service exited right after startup: ${config.start}\n${diagnostics()}`);
      throw new Error(
        `The service left the foreground: another process is listening on port ${port}, and Lockstep can’t monitor its connections. Make “start” run the service in the foreground, outside a container.\n${diagnostics()}`,
      );
    }
    child.once('exit', (code, signal) => {
      // An instance that was killed on purpose has already been removed.
      if (!instances.includes(instance)) return;
      instances = instances.filter((other) => other !== instance);
      service.onCrash(signal ?? `exit code ${code}`);
      restart = restart.then(startOne);
      restart.catch(stop);
    });
  }

  const service = {
    httpProxy,
    url: `http://127.0.0.1:${httpProxy.port}`,
    hasDependencies: proxies.length > 0,
    dependencies,
    starts: 0,
    aborted,
    onCrash: (_reason: string) => {},
    onStatement: (() => {}) as StatementListener,
    interceptor: undefined as StatementListener | undefined,
    output: () => (existsSync(log) ? readFileSync(log) : Buffer.alloc(0)),
    async start(count: number) {
      httpProxy.rules = {};
      service.interceptor = undefined;
      for (let index = 0; index < count; index++) await startOne();
      checkConnections();
    },
    ready: () => restart,
    killNow,
    async kill() {
      await restart;
      killNow();
      await exited;
    },
    checkConnections,
    diagnostics,
    async close() {
      clearInterval(monitor);
      isClosed = true;
      killNow();
      await exited;
      httpProxy.close();
      for (const proxy of proxies) proxy.close();
    },
  };
  return service;
}

async function waitForExit(child: ChildProcess, port: number): Promise<void> {
  if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
  // Other processes in its group can hold the port a moment longer.
  while (await isListening(port)) await sleep(2);
}

const containers = /\b(docker|podman)([ -]compose| daemon| run| start)\b/i;
const containerHint =
  'Lockstep can’t monitor or kill a container, so “start” must run the service directly. Its dependencies, such as a database, can run in containers: start them first, and list them in “dependencies”.';

/** @param pid negative for a whole process group, since a command like `npm start` runs several processes */
function sigkill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has already exited.
  }
}

function launch(command: string, cwd: string, scratch: string, env: Record<string, string>): ChildProcess {
  const log = openSync(`${scratch}/service.log`, 'a');
  const child = spawn(command, {
    shell: true,
    detached: true,
    cwd,
    stdio: ['ignore', log, log],
    env: { PATH: process.env['PATH'], ...env },
  });
  closeSync(log);
  return child;
}

async function freePort(): Promise<number> {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  await once(server, 'close');
  return port;
}

async function isListening(port: number): Promise<boolean> {
  const socket = await connectToLocalPort(port);
  socket?.destroy();
  return socket !== undefined;
}
