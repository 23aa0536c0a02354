import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { frameOf, NoFrame, readFrames } from './framing.ts';

/**
 * A process that runs code which the learner may have from a stranger. It has no rights: no files, programs, network,
 * threads or native code. SECURITY.md says which wall does what on which system.
 *
 * The code runs in the main thread, because Node gives a thread all rights back. It shares that thread with whatever
 * judges it, so it can forge any message: believe nothing that comes out except about the code itself.
 */
export interface Sandbox {
  /** Gets each message, and undefined once the process has ended. */
  listener: (message: unknown) => void;
  /** Sends one order. The next one is read when this one is done. */
  send(order: unknown): void;
  /** How many milliseconds its processor has worked. Only Linux tells. */
  workedMs(): number | undefined;
  end(): void;
}

export interface SandboxCode {
  /** An expression for a function that gets `send`, and returns a function that carries out one order. */
  readonly source: string;
  /** V8's compiled code. Without it, every process would compile the source again, and take three times as long to start. */
  readonly compiled?: Uint8Array;
}

const knows = (flag: string) => process.allowedNodeEnvironmentFlags.has(flag);
const flags = [
  knows('--permission') ? '--permission' : '--experimental-permission',
  // SQLite opens files without asking for permission.
  ...(knows('--experimental-sqlite') ? ['--no-experimental-sqlite'] : []),
  // V8 has functions for its own tests that damage memory. A flag would offer them.
  '--freeze-flags-after-init',
  '--expose-internals', // for `takeNativeFunctions`, and only until the code starts
  '--max-old-space-size=1024',
  '--no-warnings',
];

/**
 * The modules of Node's native code that reach outside of the process. Node's permissions cover neither signals nor, up
 * to Node 24, the network. They are emptied, so that code which finds a way to `require('node:net')` finds nothing in it.
 */
const nativeModules = [
  'cares_wrap', 'credentials', 'ffi', 'fs_dir', 'fs_event_wrap', 'heap_utils', 'inspector', 'js_udp_wrap', 'os', 'pipe_wrap',
  'process_methods', 'process_wrap', 'profiler', 'quic', 'report', 'signal_wrap', 'spawn_sync', 'sqlite', 'tcp_wrap', 'tty_wrap',
  'udp_wrap', 'v8', 'wasi', 'webstorage', 'worker',
]; // oxfmt-ignore

/** What Node's own JavaScript reads from `process` while code runs. */
const ofProcess = [
  '_events', '_eventsCount', '_exiting', '_fatalException', 'cwd', 'emitWarning', 'env', 'features', 'hrtime', 'nextTick',
  'platform', 'version', 'versions',
]; // oxfmt-ignore

/**
 * Reads and writes without the event loop, which an endless loop would stop. When a script of `--eval` ends, Node puts
 * `module` back into the global scope, and with it `require`: so the code starts in the turn after that.
 */
const inside = `
  'use strict';
  const { readSync, writeSync } = require('node:fs');
  const { deserialize, serialize } = require('node:v8');
  const { Script } = require('node:vm');
  const { internalBinding } = require('internal/test/binding');
  const { alloc, concat } = Buffer;
  const leave = process.reallyExit.bind(process);
  const read = (size) => {
    const bytes = alloc(size);
    for (let at = 0; at < size; ) at += readSync(0, bytes, at, size - at, null) || leave(0);
    return bytes;
  };
  const receive = () => deserialize(read(read(4).readUInt32BE()));
  const send = (message) => {
    const bytes = serialize(message);
    const length = alloc(4);
    length.writeUInt32BE(bytes.length);
    const all = concat([length, bytes]);
    for (let at = 0; at < all.length; ) at += writeSync(1, all, at);
  };
  const removeAll = (object, kept = []) => {
    for (const name of Reflect.ownKeys(object)) if (!kept.includes(name)) Reflect.deleteProperty(object, name);
  };
  const { source, compiled } = receive();
  const script = new Script(source, { cachedData: compiled });
  const carryOut = script.runInThisContext()(send);
  new Date().getTimezoneOffset(); // reads a file, once
  setImmediate(async () => {
    for (const name of ${JSON.stringify(nativeModules)}) try { removeAll(internalBinding(name)); } catch {}
    removeAll(internalBinding('fs'), ['read', 'writeBuffer']);
    removeAll(process, ${JSON.stringify(ofProcess)});
    globalThis.console = {};
    send(compiled ? 'ready' : script.createCachedData());
    for (;;) await carryOut(receive());
  });`;

/**
 * @param seconds the most that its processor may work: an endless loop goes on if this process is killed
 * @returns also what the process says first: the compiled code, if it got none
 * @throws Error with Node's own words if the process cannot start
 */
export async function openSandbox(
  code: SandboxCode,
  seconds = 60,
): Promise<{ readonly sandbox: Sandbox; readonly first: unknown }> {
  const child = spawn(process.execPath, [...flags, '--eval', inside], {
    cwd: '/',
    env: { TZ: process.env['TZ'] },
    stdio: 'pipe',
  });
  const sandbox = talkTo(child);
  let trouble = '';
  child.stderr.on('data', (text) => (trouble += text));
  const first = await new Promise((resolve) => {
    sandbox.listener = resolve;
    sandbox.send(code);
  });
  if (first === undefined)
    throw new Error(`The sandbox for your code couldn’t start. Node reported: ${trouble.trim()}`);
  child.stderr.destroy();
  await limitFrom(child.pid!, seconds);
  // An idle one does not keep this process from its end.
  child.unref();
  for (const pipe of [child.stdin, child.stdout]) (pipe as unknown as { unref(): void }).unref();
  return { sandbox, first };
}

function talkTo(child: ChildProcessWithoutNullStreams): Sandbox {
  const sandbox: Sandbox = {
    listener: () => {},
    send: (order) => void child.stdin.write(frameOf(order)),
    workedMs: () => workedMs(child.pid!),
    end: () => void child.kill('SIGKILL'),
  };
  const read = readFrames((message) => sandbox.listener(message));
  child.stdout.on('data', (bytes) => {
    try {
      read(bytes);
    } catch (error) {
      if (!(error instanceof NoFrame)) throw error;
      sandbox.end();
    }
  });
  child.stdin.on('error', () => {}); // It has ended, and `close` follows.
  child.once('error', () => sandbox.listener(undefined));
  child.once('close', () => sandbox.listener(undefined));
  return sandbox;
}

/**
 * From now on, Linux itself refuses every new file and socket. `data` bounds the memory outside of V8's heap. Systems
 * without `prlimit` have to do without this wall.
 */
const limitFrom = (pid: number, seconds: number) =>
  new Promise((resolve) => {
    if (process.platform !== 'linux') return resolve(undefined);
    const limits = ['--nofile=0', '--fsize=0', '--core=0', `--data=${3 * 2 ** 30}`, `--cpu=${seconds}`];
    spawn('prlimit', [`--pid=${pid}`, ...limits], { stdio: 'ignore' })
      .once('error', resolve)
      .once('exit', resolve);
  });

function workedMs(pid: number): number | undefined {
  try {
    // The name of the program, in brackets, may contain blanks. Linux counts in hundredths of a second.
    const [, fields] = /^.*\) (.*)/s.exec(readFileSync(`/proc/${pid}/stat`, 'latin1'))!;
    const [user, system] = fields!.split(' ').slice(11, 13);
    return (Number(user) + Number(system)) * 10;
  } catch {
    return undefined;
  }
}
