/** Builds the Go programs in this folder, and calls them synchronously. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, openSync, readSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { repoRoot } from '../../src/lib/node/repo-root.ts';

/** The environment can't run the checks. The message says what to do. */
export class GoSetupError extends Error {}

const installGo =
  'Install Go 1.26 or newer from https://go.dev/dl/, and make sure that `go` is on your PATH.';

/** @throws GoSetupError if Go is missing or the command fails */
function go(...args: readonly string[]): string {
  const { error, status, stdout, stderr } = spawnSync('go', args, {
    cwd: join(repoRoot, 'test/conformance'),
    encoding: 'utf8',
  });
  if (error) throw new GoSetupError(`The conformance checks need Go (${error.message}). ${installGo}`);
  if (status !== 0)
    throw new GoSetupError(
      `“go ${args.join(' ')}” failed in test/conformance:\n${stderr}${stdout}\nIt needs Go 1.26 or newer, and access to a Go module proxy on the first run.`,
    );
  return stdout;
}

/** Downloads a dependency of go.mod if necessary, and returns its folder in Go's module cache. */
export const goModuleFolder = (module: string): string =>
  (JSON.parse(go('mod', 'download', '-json', module)) as { Dir: string }).Dir;

/**
 * Returns a function that sends one line of JSON to a Go program and blocks until it responds with one. The simulator's
 * `step` is synchronous and Node's pipes aren't, so this uses named pipes. The program exits when this process does.
 *
 * @throws GoSetupError if the program can't be built
 */
export function startGoProcess<Response>(name: 'etcd' | 'porcupine'): (request: object) => Response {
  if (process.platform === 'win32')
    throw new GoSetupError('This check needs POSIX named pipes. On Windows, run it in WSL.');
  const folder = mkdtempSync(join(tmpdir(), 'lockstep-conformance-'));
  process.on('exit', () => rmSync(folder, { recursive: true, force: true }));
  const [binary, inPath, outPath] = [join(folder, name), join(folder, 'in'), join(folder, 'out')];
  go('build', '-buildvcs=false', '-o', binary, `./${name}`);
  execFileSync('mkfifo', [inPath, outPath]);
  spawn('sh', ['-c', 'exec "$0" <"$1" >"$2"', binary, inPath, outPath], {
    stdio: ['ignore', 'ignore', 'inherit'],
  }).unref();
  const [input, output] = [openSync(inPath, 'w'), openSync(outPath, 'r')];
  const buffer = Buffer.alloc(1 << 16);
  const exited = `test/conformance/${name} exited. Its error output, if any, is above.`;
  return (request) => {
    try {
      writeFileSync(input, `${JSON.stringify(request)}\n`);
    } catch (cause) {
      throw new Error(exited, { cause });
    }
    // Responses are ASCII, because payloads are base64, so a chunk can't end inside a character.
    let line = '';
    while (!line.endsWith('\n')) {
      const length = readSync(output, buffer);
      if (length === 0) throw new Error(exited);
      line += buffer.toString('latin1', 0, length);
    }
    return JSON.parse(line) as Response;
  };
}
