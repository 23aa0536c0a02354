import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { cp } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { repoRoot } from '../src/lib/node/repo-root.ts';

const copied = ['docs', 'exercises', 'scripts', 'src', 'static', 'test'];
const rootFiles = [
  'docusaurus.config.ts',
  'sidebars.ts',
  'tsconfig.json',
  'package.json',
  'package-lock.json',
];

/** Copies the course to a temporary folder, which then behaves like a second clone after `npm install`. */
export async function copyCourse() {
  const root = realpathSync(mkdtempSync(`${tmpdir()}/lockstep-clone-`)).replaceAll('\\', '/');
  const filter = (path: string) => !path.endsWith('node_modules');
  for (const name of [...copied, ...rootFiles])
    await cp(`${repoRoot}/${name}`, `${root}/${name}`, { recursive: true, filter });
  symlinkSync(`${repoRoot}/node_modules`, `${root}/node_modules`, 'junction');
  const commands: RunningCommand[] = [];
  return {
    root,
    /** Also ends the commands that are still running. */
    async remove(): Promise<void> {
      await Promise.all(commands.map((command) => command.stop()));
      rmSync(root, { recursive: true, force: true, maxRetries: 10 });
    },
    /** Runs Node in the copy. */
    run(args: readonly string[], env: NodeJS.ProcessEnv = {}): RunningCommand {
      commands.push(runNode(args, root, env));
      return commands.at(-1)!;
    },
  };
}

export type CourseCopy = Awaited<ReturnType<typeof copyCourse>>;
export type RunningCommand = ReturnType<typeof runNode>;

/** Node's arguments for one of the scripts in package.json, such as `start` or `test`. */
export const script = (name: string, ...args: string[]) => ['--import', 'tsx', `scripts/${name}.ts`, ...args];

function runNode(args: readonly string[], cwd: string, env: NodeJS.ProcessEnv) {
  const child = spawn(process.execPath, args, {
    cwd,
    env: { ...process.env, INIT_CWD: cwd, FORCE_COLOR: undefined, NO_COLOR: '1', LOCKSTEP_TALLY: '', ...env },
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.setEncoding('utf8').on('data', (text: string) => child.emit('output', (output += text)));
  /** Both streams, without the line breaks that wrapping adds. */
  const text = () => output.replace(/\s+/g, ' ');
  const finished = once(child, 'close').then(([code]) => ({ code: code as number | null, output: text() }));
  return {
    finished,
    /** Resolves with the output so far. Rejects if the command ends without printing `expected`. */
    async printed(expected: string): Promise<string> {
      while (!text().includes(expected))
        if ('code' in (await Promise.race([once(child, 'output'), finished])) && !text().includes(expected))
          throw new Error(`The command ended without printing “${expected}”:\n${output}`);
      return text();
    },
    stop(signal?: NodeJS.Signals) {
      child.kill(signal);
      return finished;
    },
  };
}

/** A TCP port for a child process that can't choose its own. */
export function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer().listen(0, '127.0.0.1', () => {
      const { port } = server.address() as AddressInfo;
      server.close(() => resolve(port));
    });
  });
}
