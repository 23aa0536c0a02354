import { spawnSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, readlinkSync, rmSync, statfsSync } from 'node:fs';
import { createServer } from 'node:net';
import { servers, type RunEnvironment } from './engine.ts';

const portsPerRun = 30;
/** Below the ports that systems give to outgoing connections, which could take the port of a killed server. */
const ports = { first: 20_000, end: 32_000 };

/** Makes an empty folder for a run, and finds free ports. Ends what an earlier run has left in `folder`. */
export async function openSite(folder: string, megabytes: number): Promise<RunEnvironment> {
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(folder)) endLeftover(folder, name);
  const free = freeMegabytes(folder);
  if (free < megabytes)
    throw new Error(
      `The disk is almost full: this lab needs ${megabytes} MB in ${folder}, but only ${free} MB are free. Free some space and run the lab again.`,
    );
  const own = `${folder}/run-${process.pid}`;
  mkdirSync(own);
  return { folder: own, firstPort: await findPorts() };
}

function freeMegabytes(folder: string): number {
  const { bavail, bsize } = statfsSync(folder);
  return Math.floor((bavail * bsize) / 1e6);
}

async function findPorts(): Promise<number> {
  const blocks = Math.floor((ports.end - ports.first) / portsPerRun);
  for (let nth = 0; nth < blocks; nth++) {
    const first = ports.first + portsPerRun * ((process.pid + nth) % blocks);
    const all = Array.from({ length: portsPerRun }, (_, offset) => first + offset);
    if ((await Promise.all(all.map(isFree))).every(Boolean)) return first;
  }
  throw new Error(
    `The lab needs ${portsPerRun} consecutive free ports between ${ports.first} and ${ports.end}, but found none. Close some programs and run the lab again.`,
  );
}

async function isFree(port: number): Promise<boolean> {
  const [tcp, udp] = [createServer(), createSocket('udp4')];
  try {
    tcp.listen(port, '127.0.0.1');
    udp.bind(port, '127.0.0.1');
    await Promise.all([once(tcp, 'listening'), once(udp, 'listening')]);
    return true;
  } catch {
    return false;
  } finally {
    tcp.close();
    udp.close();
  }
}

/** A lab that was killed together with its keeper, as by `killall -9 node`, leaves its folder and its servers. */
function endLeftover(folder: string, name: string): void {
  const [, lab] = /^run-(\d+)$/.exec(name) ?? [];
  if (lab === undefined || isRunning(Number(lab))) return;
  const run = `${folder}/${name}`;
  for (const server of servers.map((each) => `${run}/n${each}`)) {
    if (!existsSync(`${server}/server.pid`)) continue;
    const pid = Number(readFileSync(`${server}/server.pid`, 'utf8'));
    // Another program may have the number by now. Only a server of that run works in that folder.
    if (isRunning(pid) && workingFolder(pid) === server) process.kill(pid, 'SIGKILL');
  }
  rmSync(run, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
}

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

/** Undefined if the system does not tell, as Windows. */
function workingFolder(pid: number): string | undefined {
  if (existsSync(`/proc/${pid}/cwd`)) return readlinkSync(`/proc/${pid}/cwd`);
  const { stdout } = spawnSync('lsof', ['-a', '-p', String(pid), '-d', 'cwd', '-Fn'], { encoding: 'utf8' });
  return /^n(.*)$/m.exec(stdout ?? '')?.[1];
}
