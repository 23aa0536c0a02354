import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync } from 'node:fs';
import { createServer, type AddressInfo, type Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import type { Processes } from '../processes.ts';
import { startDatabaseProxy, connectLocal, type DatabaseProxy, type BackRules } from './database-proxy.ts';
import { connectionsOf, processesFrom, type Connection } from './connections.ts';
import { openFront, type HttpProxy } from './http-proxy.ts';
import { ownLines } from './log.ts';
import {
  insistsOnTls,
  isHost,
  isRedis,
  portOfTest,
  requireHere,
  requireTestIn,
  requireTestRedis,
  strayIn,
  withPort,
} from './safety.ts';
import type { ServiceConfig } from './config.ts';

/** The service as it runs, between its clients and the servers that it needs. */
export interface ServiceUnderTest {
  readonly front: HttpProxy;
  readonly url: string;
  /** Whether Lockstep stands between the service and a server that it needs. */
  readonly hasBack: boolean;
  /** How often an instance was started. */
  readonly starts: number;
  /** Rejects when the service does something that it must not do, such as a connection to another machine. */
  readonly danger: Promise<never>;
  /** Is called when the service ends by itself. It is then started again, as a supervisor would do. */
  onEnd: (how: string) => void;
  /** Is called with the first words of what the service sends to its database. */
  onStatement: (text: string) => void;
  /** All that the service has printed in this run. */
  printed(): Buffer;
  /** For everything behind the service. */
  rule(rules: BackRules): void;
  /** Requests go to the instances in turn. */
  start(instances: number): Promise<void>;
  /** Resolves when the service is up again, after it has ended by itself. */
  up(): Promise<void>;
  /** `kill -9` to all instances, now. */
  strike(): void;
  /** The same, and waits until nothing is left of them. */
  kill(): Promise<void>;
  /** @throws Error if the service is connected to what is not a test server on this machine. It is then killed. */
  check(): void;
  /** What may explain a failure: the last lines that the service has printed, and what Lockstep knows. */
  clues(): string;
  close(): Promise<void>;
}

/** The machine on which the lab runs, as seen from beside the service. */
export interface Machine {
  /** Who listens there. */
  readonly listeners: readonly Connection[];
  /** Opens a connection to a port of this machine, if somebody listens there. */
  reach(port: number): Promise<Socket | undefined>;
}

/** How often Lockstep looks where the service is connected to. This takes some 30 ms, in which it can do nothing else. */
const watchEvery = 1_000;
const checkStartEvery = 30;
/** A Java service on a busy machine may need this long. */
const longestStart = 120_000;

/** @param folder in which the service runs, and `scratch` an empty one for this run */
export async function prepare(
  service: ServiceConfig,
  folder: string,
  scratch: string,
  processes: Processes,
  machine: Machine,
): Promise<ServiceUnderTest> {
  const home = `${scratch}/home`;
  mkdirSync(home, { recursive: true });
  const env: Record<string, string> = {};
  const back: DatabaseProxy[] = [];
  for (const [name, value] of Object.entries(service.env ?? {})) {
    requireHere(name, value);
    env[name] = value.replaceAll('{folder}', scratch);
  }
  let panic: (error: Error) => void = () => {};
  const danger = new Promise<never>((_, reject) => (panic = reject));
  danger.catch(() => {});
  let isOver = false;
  const stop = (error: Error) => {
    isOver = true;
    strike();
    panic(error);
  };
  const behind = Object.entries(service.behind ?? {});
  for (const [name, value] of behind) {
    if (isHost(value) && behind.some(([other]) => other.endsWith('PORT'))) {
      requireHere(name, `tcp://${value}`);
      env[name] = '127.0.0.1';
      continue;
    }
    const port = portOfTest(name, value, () => machine.listeners);
    const server = await machine.reach(port);
    if (!server)
      throw new Error(
        `${name} leads to port ${port}, where nothing listens. Start that server before the lab.`,
      );
    if (isRedis(name, value)) await requireTestRedis(name, value, server);
    else server.destroy();
    const admits = (packet: Buffer, statement: string) => {
      try {
        requireTestIn(packet, value);
        running.onStatement(statement);
        return true;
      } catch (error) {
        stop(error as Error);
        return false;
      }
    };
    const proxy = await startDatabaseProxy(name, () => machine.reach(port), admits);
    back.push(proxy);
    env[name] = name.endsWith('PORT') ? String(proxy.port) : withPort(value, proxy.port);
  }

  let instances: { readonly child: ChildProcess; readonly port: number }[] = [];
  let turn = 0;
  let restart = Promise.resolve();
  const front = await openFront(() => instances[(turn += 1) % instances.length]?.port);
  const ours = [front, ...back].map(({ port }) => port);

  let gone: Promise<unknown> = Promise.resolve();
  const strike = () => {
    const dying = instances;
    instances = [];
    for (const { child } of dying) sigkill(-child.pid!);
    // They may have left the group, as “setsid” does.
    for (const pid of processesFrom(home)) sigkill(pid);
    gone = Promise.all([gone, ...dying.map(({ child, port }) => ended(child, port))]);
  };
  const check = () => {
    const groups = instances.map(({ child }) => child.pid!);
    const stray = groups.length > 0 ? strayIn(connectionsOf(groups), ours) : undefined;
    // A driver that only prefers TLS goes on without it at once.
    const insists = back.some(({ insistedAt = Infinity }) => performance.now() - insistedAt > 1_000);
    const wrong = stray ?? (insists ? insistsOnTls : undefined);
    if (wrong === undefined) return;
    strike();
    throw new Error(wrong);
  };
  const log = `${scratch}/service.log`;
  const clues = () => {
    const printed = ownLines(String(running.printed())).slice(-15);
    return [
      ...printed,
      ...(back.some(({ insistedAt }) => insistedAt) ? [insistsOnTls] : []),
      ...([service.start, ...printed].some((line) => containers.test(line)) ? [aboutContainers] : []),
    ].join('\n');
  };
  const watching = setInterval(() => {
    try {
      check();
    } catch (error) {
      stop(error as Error);
    }
  }, watchEvery);

  async function startOne(): Promise<void> {
    running.starts += 1;
    // A new port for each start: the old one may still be taken.
    const port = service.port ?? (await freePort());
    if (await listens(port)) throw new Error(`Port ${port} is taken. End the program that listens there.`);
    // An experiment may still run while the lab stops.
    if (isOver) throw new Error('The lab has stopped.');
    const child = launch(service.start, folder, scratch, { HOME: home, ...env, PORT: String(port) });
    // What the command has started may outlive it.
    child.once('exit', () => sigkill(-child.pid!));
    processes.guard(child);
    const instance = { child, port };
    instances.push(instance);
    const end = performance.now() + longestStart;
    for (let round = 1; !(await listens(port)); round++) {
      await pause(5);
      if (!instances.includes(instance)) return;
      // Many services change their database before they listen.
      if (round % checkStartEvery === 0) check();
      const hasEnded = child.exitCode !== null || child.signalCode !== null;
      if (hasEnded || performance.now() > end)
        throw new Error(
          `The service ${hasEnded ? 'ended' : `did not listen at port ${port}`} instead of starting: ${service.start}\n${clues()}`,
        );
    }
    if (!connectionsOf([child.pid!]).some((each) => !each.far && each.port === port)) {
      if (!(await listens(port)))
        throw new Error(`The service ended right after its start: ${service.start}\n${clues()}`);
      throw new Error(
        `The service left the foreground: another program listens at port ${port}, and Lockstep cannot see where it connects to. Let “start” run the service in the foreground, and not in a container.\n${clues()}`,
      );
    }
    child.once('exit', (code, signal) => {
      // Lockstep removes an instance before it kills it.
      if (!instances.includes(instance)) return;
      instances = instances.filter((other) => other !== instance);
      running.onEnd(signal ?? `exit code ${code}`);
      restart = restart.then(startOne);
      restart.catch(stop);
    });
  }

  const running = {
    front,
    url: `http://127.0.0.1:${front.port}`,
    hasBack: back.length > 0,
    starts: 0,
    danger,
    onEnd: (_how: string) => {},
    onStatement: (_text: string) => {},
    printed: () => (existsSync(log) ? readFileSync(log) : Buffer.alloc(0)),
    rule(rules: BackRules) {
      for (const each of back) each.rules = rules;
    },
    async start(count: number) {
      front.rules = {};
      running.rule({});
      for (let nth = 0; nth < count; nth++) await startOne();
      check();
    },
    up: () => restart,
    strike,
    async kill() {
      await restart;
      strike();
      await gone;
    },
    check,
    clues,
    async close() {
      clearInterval(watching);
      isOver = true;
      strike();
      await gone;
      front.close();
      for (const each of back) each.close();
    },
  };
  return running;
}

async function ended(child: ChildProcess, port: number): Promise<void> {
  if (child.exitCode === null && child.signalCode === null) await once(child, 'exit');
  // The rest of its group may live a moment longer.
  while (await listens(port)) await pause(2);
}

const containers = /\b(docker|podman)([ -]compose| daemon| run| start)\b/i;
const aboutContainers =
  'Docker runs containers where Lockstep can neither see their connections nor end them. Let “start” run the service itself. Start what it needs in containers, such as its database, before the lab, and name it in “behind”.';

/** @param pid negative for a whole group: `npm start` is three processes */
function sigkill(pid: number): void {
  try {
    process.kill(pid, 'SIGKILL');
  } catch {
    // It has ended.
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

async function listens(port: number): Promise<boolean> {
  const socket = await connectLocal(port);
  socket?.destroy();
  return socket !== undefined;
}
