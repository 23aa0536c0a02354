import { courseModules } from '../../compiler/course-modules.ts';
import type { BuiltinModules } from '../worker/module-loader.ts';
import { openBuildCache } from '../../cli/build-cache.ts';
import { repoRoot } from '../../../lib/node/repo-root.ts';
import { openSandbox, type SandboxCode } from './sandbox.ts';

/**
 * The default export of a module that runs in a sandbox.
 *
 * @param course the modules that the learner’s code can import
 * @param cpuTimeMs returns the process's CPU time in milliseconds
 * @returns a function that executes one job
 */
export type SandboxEntry = (
  send: (message: unknown) => void,
  course: BuiltinModules,
  cpuTimeMs: () => number,
) => (job: never) => unknown;

/**
 * Bundles a sandbox's code, and caches it with V8's code cache.
 *
 * @param entry the path of a module that exports a `SandboxEntry`, relative to the repository's root
 */
export async function buildSandboxCode(name: string, entry: string): Promise<SandboxCode> {
  const all = [
    'src/grading/sandbox/process/sandbox.ts',
    'src/grading/sandbox/process/bundle-sandbox-code.ts',
    ...courseModules,
    entry,
  ];
  const bundled = openBuildCache(name, all);
  const source = bundled.read() ?? bundled.write(await bundle(entry));
  const codeCache = openBuildCache(`${name}-compiled`, all);
  const compiled = codeCache.read() ?? codeCache.write(await compileAhead(source));
  return { source, compiled: Buffer.from(compiled, 'base64') };
}

/** The code cache includes all necessary functions only after the script has run. */
async function compileAhead(source: string): Promise<string> {
  const { sandbox, first } = await openSandbox({ source });
  sandbox.end();
  return Buffer.from(first as Uint8Array).toString('base64');
}

const entrySource = (entry: string) => `
  import open from './${entry}';
  import { toModuleExports } from './src/grading/sandbox/worker/module-loader.ts';
  ${courseModules.map((name, index) => `import * as course${index} from '${name}';`).join('\n')}
  const course = {
    ${courseModules.map((name, index) => `'${name}': () => toModuleExports(course${index}),`).join('\n')}
  };
  const { cpuUsage } = process;
  const workedMs = () => {
    const { user, system } = cpuUsage();
    return (user + system) / 1000;
  };
  export default (send) => open(send, course, workedMs);`;

async function bundle(entry: string): Promise<string> {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    stdin: { contents: entrySource(entry), resolveDir: repoRoot, loader: 'ts' },
    bundle: true,
    write: false,
    format: 'iife',
    globalName: 'made',
    banner: { js: '(() => {' },
    footer: { js: 'return made.default; })()' },
    platform: 'browser',
    target: 'es2022',
    define: { 'process.env.NODE_ENV': '"production"' },
  });
  return outputFiles[0]!.text;
}
