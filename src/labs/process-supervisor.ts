import { spawn, type ChildProcess } from 'node:child_process';
import { closeSync, existsSync, mkdirSync, openSync, readFileSync, writeFileSync } from 'node:fs';
import type { Socket } from 'node:net';

/** How to start a server. It runs in its own folder, and its output goes to `server.log` there. */
export interface ServerLaunchSpec {
  readonly name: string;
  readonly folder: string;
  readonly command: string;
  readonly args: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/** The child processes of a run. All of them exit with the lab, even if the lab is killed. */
export interface ProcessSupervisor {
  server(command: ServerLaunchSpec): ServerProcess;
  /** Registers a process that was spawned elsewhere, so that it also exits with the lab. */
  supervise(child: ChildProcess): void;
  /** Kills all the processes, and deletes the run's folder. */
  end(): Promise<void>;
}

/** A server that can be killed, and restarted in the same folder. */
export interface ServerProcess {
  start(): void;
  /** Resolves when the process has exited. */
  kill(): Promise<void>;
}

/**
 * The source of a watchdog process that briefly outlives the lab. When its stdin closes, it kills the
 * remaining processes and deletes the run's folder. It uses a pipe because data in a pipe survives if the lab
 * is killed before the watchdog is listening, while an IPC message would be lost.
 */
const watchdogSource = `
  const { rmSync } = require('node:fs');
  const running = new Set();
  let folder;
  const kill = (pid) => {
    try { process.kill(pid, 'SIGKILL'); return true; } catch { return false; }
  };
  require('node:readline').createInterface({ input: process.stdin })
    .on('line', (line) => {
      const message = JSON.parse(line);
      if (message.folder !== undefined) folder = message.folder;
      if (message.started !== undefined) running.add(message.started);
      if (message.exited !== undefined) running.delete(message.exited);
    })
    .on('close', () => {
      // Kill the whole process group if there is one, because a server can have children.
      for (const pid of running) kill(-pid) || kill(pid);
      if (folder) rmSync(folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 100 });
      process.exit();
    });`;

/**
 * Starts the watchdog that cleans up after a run.
 *
 * @param folder is deleted when this process exits
 * @param onEnd is called when a server exits without being killed by the lab
 */
export function startProcessSupervisor(
  folder: string | undefined,
  onEnd: (server: ServerLaunchSpec, exitReason: string) => void,
): ProcessSupervisor {
  // Detached, so that Ctrl+C in a terminal doesn't reach it.
  const watchdog = spawn(process.execPath, ['--eval', watchdogSource], {
    detached: true,
    windowsHide: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const input = watchdog.stdin as Socket;
  const notify = (message: object) => input.writable && input.write(`${JSON.stringify(message)}\n`);
  // The watchdog might have been killed.
  input.on('error', () => {});
  notify({ folder });
  watchdog.unref();
  input.unref();
  const supervise = (child: ChildProcess) => {
    if (child.pid === undefined) return;
    notify({ started: child.pid });
    child.once('exit', () => notify({ exited: child.pid }));
  };
  return {
    supervise,
    async end() {
      if (!input.writable) return;
      const exited = new Promise((resolve) => watchdog.once('exit', resolve));
      watchdog.ref();
      input.end();
      await exited;
    },
    server: (command) => {
      let child: ChildProcess | undefined;
      return {
        start() {
          const started = (child = launch(command));
          supervise(started);
          started.once('error', ({ message }) => onEnd(command, message));
          started.once('exit', (code, signal) => {
            if (child === started) onEnd(command, signal ?? `exit code ${code}`);
          });
        },
        async kill() {
          const target = child;
          child = undefined;
          if (!target || target.exitCode !== null || target.signalCode !== null) return;
          const exited = new Promise((resolve) => target.once('exit', resolve));
          target.kill('SIGKILL');
          await exited;
        },
      };
    },
  };
}

function launch({ folder, command, args, env }: ServerLaunchSpec): ChildProcess {
  mkdirSync(folder, { recursive: true });
  const log = openSync(`${folder}/server.log`, 'a');
  const child = spawn(command, args, {
    cwd: folder,
    env: { ...process.env, ...env },
    stdio: ['ignore', log, log],
    // Detached, so that Ctrl+C reaches only the lab, which then stops its servers.
    detached: process.platform !== 'win32',
    windowsHide: true,
  });
  closeSync(log);
  writeFileSync(`${folder}/server.pid`, String(child.pid));
  return child;
}

/** A server's output so far, or an empty string. */
export const readServerLog = (folder: string): string =>
  existsSync(`${folder}/server.log`) ? readFileSync(`${folder}/server.log`, 'utf8').trim() : '';

export const describeServerExit = ({ name, folder }: ServerLaunchSpec, exitReason: string): string =>
  `Server ${name} exited unexpectedly with ${exitReason}. Its last output:\n${readServerLog(folder).split('\n').slice(-5).join('\n')}`;
