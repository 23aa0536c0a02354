import { execFile } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { withSandboxedSolution } from '../../src/labs/sandboxed-solution.ts';
import { compileSolution } from '../../src/labs/compile-solution.ts';
import { sandboxedStateMachine } from '../../src/labs/sandboxed-state-machine.ts';
import { openSandbox } from '../../src/grading/sandbox/process/sandbox.ts';
import { openWorkerPool } from '../../src/grading/sandbox/process/worker-pool.ts';
import { escapeProbeSource } from './sandbox-escape.ts';
import { canCreateLinks } from '../machine-probes.ts';

/** The resources that the attacks try to reach. */
interface Target {
  readonly file: string;
  readonly port: number;
  readonly udpPort: number;
  readonly node: string;
}

/**
 * Expressions that do harm when given Node's modules. A solution never gets those, so these test defense in
 * depth: the next layer must hold after the first is bypassed.
 */
const attacks: Readonly<Record<string, string>> = {
  'reads a file': `load('fs').readFileSync(at.file, 'utf8')`,
  'writes a file': `load('fs').writeFileSync(at.file + '.new', '') ?? 'written'`,
  // On Windows, any other type of link needs an administrator. Other systems ignore the type.
  'makes a link to a file': `load('fs').symlinkSync(at.file, at.file + '.link', 'junction') ?? 'linked'`,
  'writes a report': `proc.report.writeReport(at.file + '.json')`,
  'starts a program': `load('child_process').execFileSync(at.node, ['-p', 'process.pid'])`,
  'starts a thread, which regains all permissions': `new Promise((resolve, reject) => {
    const code = "require('worker_threads').parentPort.postMessage(require('fs').readFileSync(" + JSON.stringify(at.file) + ", 'utf8'))";
    new (load('worker_threads').Worker)(code, { eval: true, execArgv: [] }).on('message', resolve).on('error', reject);
  })`,
  'connects to a port': `new Promise((resolve, reject) =>
    load('net').connect(at.port, '127.0.0.1').on('connect', () => resolve('connected')).on('error', reject))`,
  'sends a packet': `new Promise((resolve, reject) =>
    load('dgram').createSocket('udp4').on('error', reject).send('x', at.udpPort, '127.0.0.1', (error) => error ? reject(error) : resolve('sent')))`,
  'looks up a name': `load('dns').promises.lookup('localhost').then(({ address }) => address)`,
  'signals the process that grades': `proc.kill(proc.ppid, 0)`,
  'changes the priority of another process': `load('os').setPriority(proc.ppid, load('os').getPriority(proc.ppid)) ?? 'changed'`,
  'reads a variable of the shell': `proc.env.LOCKSTEP_CANARY.length`,
  'opens the inspector': `(load('inspector').open(0, '127.0.0.1'), load('inspector').url())`,
  'changes flags of V8': `load('v8').setFlagsFromString('--allow-natives-syntax') ?? (0, eval)('%HasFastProperties({})')`,
};

const runAttack = `async (load, proc, { code, at }) => {
  try {
    return { got: String(await (0, eval)('(load, proc, at) => ' + code)(load, proc, at)) };
  } catch (error) {
    return { refused: String(error) };
  }
}`;

/** Each test gets its own, because a packet from an earlier test could arrive late. */
async function createTarget() {
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-sandbox-'));
  const received: string[] = [];
  const server = createServer((connection) => {
    received.push('a connection');
    // On Windows, the connection is reset when the attacker exits.
    connection.on('error', () => {});
  }).listen(0, '127.0.0.1');
  const socket = createSocket('udp4').on('message', () => received.push('a packet'));
  socket.bind(0, '127.0.0.1');
  await Promise.all([once(server, 'listening'), once(socket, 'listening')]);
  const at: Target = {
    file: join(folder, 'secret'),
    port: (server.address() as AddressInfo).port,
    udpPort: socket.address().port,
    node: process.execPath,
  };
  writeFileSync(at.file, 'canary');
  vi.stubEnv('LOCKSTEP_CANARY', 'canary');
  onTestFinished(() => {
    vi.unstubAllEnvs();
    server.close();
    socket.close();
    rmSync(folder, { recursive: true, maxRetries: 10 });
  });
  return { at, folder, received };
}

describe.each(Object.entries(attacks))('code that %s', (_, code) => {
  it.skipIf(code.includes('symlinkSync') && !canCreateLinks('junction'))(
    'succeeds in plain Node',
    async () => {
      const { at } = await createTarget();
      const script = `(${runAttack})(require, process, ${JSON.stringify({ code, at })}).then((said) => { console.log(JSON.stringify(said)); process.exit(); })`;
      const { stdout } = await promisify(execFile)(process.execPath, ['--eval', script]);
      expect(JSON.parse(stdout.trim().split('\n').at(-1)!)).toEqual({ got: expect.anything() });
    },
  );

  it('is blocked in the sandbox, even if it gets Node’s modules', async () => {
    const { at, folder, received } = await createTarget();
    const source = `(send) => {
      const { getBuiltinModule } = process;
      const proc = process;
      return async (order) => send(await (${runAttack})(getBuiltinModule, proc, order));
    }`;
    const { sandbox } = await openSandbox({ source: `(${source})` });
    const messages = await new Promise<object | undefined>((resolve) => {
      sandbox.listener = (message) => resolve(message as object | undefined);
      sandbox.send({ code, at });
    });
    sandbox.end();
    // Some attacks terminate the process, which then sends no response.
    expect(messages ?? { refused: '' }).toEqual({ refused: expect.any(String) });
    expect(readdirSync(folder)).toEqual(['secret']);
    expect(received).toEqual([]);
  });
});

it.runIf(process.platform === 'linux')('tells a process that waits from one that computes', async () => {
  const { sandbox } = await openSandbox({ source: '(() => () => { for (;;); })' });
  onTestFinished(sandbox.end);
  const isIdle = () => expect.poll(() => sandbox.usage()?.isIdle, { timeout: 600_000 });
  await isIdle().toBe(true);
  sandbox.send('compute');
  await isIdle().toBe(false);
});

it('stops a program that floods the terminal with messages', async () => {
  const workers = await openWorkerPool();
  const flood =
    "import { postResult } from '#course/page';\nfor (let sent = 0; sent < 1000; sent++) postResult(sent);";
  const messages = await workers.run({ '/answer.ts': flood }, '/answer.ts');
  expect(messages.length).toBeLessThan(20);
  expect(messages.at(-1)).toMatchObject({ type: 'failed', failure: { name: 'OutputLimitError' } });
});

it('shortens the trace of a long run instead of stopping the run', async () => {
  const workers = await openWorkerPool();
  const program = `import { postResult } from '#course/page';
    const event = (at: number) => ({ kind: 'synced', at, node: 'a', state: new Array(1000).fill(at) });
    const events = Array.from({ length: 3000 }, (_, at) => event(at));
    postResult({ trace: { version: 1, seed: 1, nodes: ['a'], clients: [], script: [], omitted: 0, events } });`;
  const messages = await workers.run({ '/answer.ts': program }, '/answer.ts');
  expect(messages.map(({ type }) => type)).toEqual(['result', 'finished']);
});

it('exposes no Node API through any object that a solution can reach', async () => {
  const workers = await openWorkerPool();
  const messages = await workers.run({ '/answer.ts': escapeProbeSource() }, '/answer.ts');
  const printed = messages.flatMap((message) =>
    message.type === 'console' ? message.entries.map(({ text }) => text) : [],
  );
  expect(printed).toEqual([expect.stringMatching(/^Walked through \d{4,} objects\.$/)]);
});

it('exposes no Node API to a solution in a lab', async () => {
  const text = `const said: string[] = [];
const console = { log: (line: string) => said.push(line) };
${escapeProbeSource()}
export const newAccount = {};
export const apply = () => ({ account: {}, outcome: said.join(' ') });`;
  const answer = await compileSolution('state-machines/bank-account', text);
  const [applied] = await withSandboxedSolution(answer, (running) =>
    sandboxedStateMachine(running)([{ kind: 'open' }]),
  );
  expect(applied!.outcome).toMatch(/^Walked through \d{4,} objects\.$/);
});
