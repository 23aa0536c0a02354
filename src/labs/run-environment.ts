import { spawnSync } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, readlinkSync, rmSync, statfsSync } from 'node:fs';
import { createServer } from 'node:net';
import { isProcessRunning } from '../lib/node/process-running.ts';
import { serverNumbers, type RunEnvironment } from './engine-interface.ts';

const portsPerRun = 30;
/** Below the ephemeral port range, so that an outgoing connection can't take a killed server's port. */
const ports = { first: 20_000, end: 32_000 };

/**
 * Creates an empty folder for a run and finds free ports, after cleaning up what earlier runs left in
 * `folder`.
 *
 * @param megabytes the disk space that the run needs
 * @throws Error if there isn't enough space or there are no free ports
 */
export async function createRunEnvironment(folder: string, megabytes: number): Promise<RunEnvironment> {
  mkdirSync(folder, { recursive: true });
  for (const name of readdirSync(folder)) cleanUpAbandonedRun(folder, name);
  const free = freeMegabytes(folder);
  if (free < megabytes)
    throw new Error(
      `The disk is almost full: this lab needs ${megabytes} MB in ${folder}, but only ${free} MB are free. Free some space and run the lab again.`,
    );
  const runFolder = `${folder}/run-${process.pid}`;
  mkdirSync(runFolder);
  return { folder: runFolder, firstPort: await findPorts() };
}

function freeMegabytes(folder: string): number {
  const { bavail, bsize } = statfsSync(folder);
  return Math.floor((bavail * bsize) / 1e6);
}

async function findPorts(): Promise<number> {
  const blocks = Math.floor((ports.end - ports.first) / portsPerRun);
  for (let index = 0; index < blocks; index++) {
    const first = ports.first + portsPerRun * ((process.pid + index) % blocks);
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

/**
 * If a lab and its watchdog are both killed, as by `killall -9 node`, the run's folder and servers are left
 * behind.
 */
function cleanUpAbandonedRun(folder: string, name: string): void {
  const [, lab] = /^run-(\d+)$/.exec(name) ?? [];
  if (lab === undefined || isProcessRunning(Number(lab))) return;
  const run = `${folder}/${name}`;
  for (const server of serverNumbers.map((each) => `${run}/n${each}`)) {
    if (!existsSync(`${server}/server.pid`)) continue;
    const pid = Number(readFileSync(`${server}/server.pid`, 'utf8'));
    // The PID might have been reused. Only a server from that run has this working directory.
    if (isProcessRunning(pid) && workingFolder(pid) === server) process.kill(pid, 'SIGKILL');
  }
  rmSync(run, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
}

/** A process's working directory, or undefined where that isn't available, as on Windows. */
function workingFolder(pid: number): string | undefined {
  if (existsSync(`/proc/${pid}/cwd`)) return readlinkSync(`/proc/${pid}/cwd`);
  const { stdout } = spawnSync('lsof', ['-a', '-p', String(pid), '-d', 'cwd', '-Fn'], { encoding: 'utf8' });
  return /^n(.*)$/m.exec(stdout ?? '')?.[1];
}
