import { Script } from 'node:vm';
import type { JSDocParsingMode } from 'typescript';
import type { Checker, createChecker } from '../typecheck/checker.ts';
import { limits } from '../verdict/limits.ts';
import { buildCache } from './build-cache.ts';
import { readLibrary } from './library.ts';
import { root } from '../../lib/node/repo-root.ts';
import { withTimeLimit } from './time-limit.ts';

/** Returns undefined if the check took longer than `limits.total`, which some recursive types do. */
export type TypeCheck = (
  ...question: Parameters<Checker['diagnose']>
) => ReturnType<Checker['diagnose']> | undefined;

let opened: Promise<TypeCheck> | undefined;

/** The type check of this process, with the same code as in the page. */
export const openTypeCheck = (): Promise<TypeCheck> => (opened ??= open());

/** Skips the comments, which only the editor shows. */
const onlyForErrors: JSDocParsingMode.ParseForTypeErrors = 2;

/**
 * Importing TypeScript takes longer than grading an answer. So it is bundled once, and stored with V8's compiled code.
 */
async function open(): Promise<TypeCheck> {
  const sources = ['src/grading/cli/checker.ts', 'src/grading/typecheck/checker.ts'];
  const bundled = buildCache('checker', sources);
  const compiled = buildCache('checker-compiled', sources);
  const code = compiled.read();
  const script = new Script(bundled.read() ?? bundled.write(await bundle()), {
    cachedData: code === undefined ? undefined : Buffer.from(code, 'base64'),
  });
  const library = await readLibrary();
  const load = () => (script.runInThisContext() as typeof createChecker)(library, onlyForErrors).diagnose;
  let diagnose = load();
  if (code === undefined) {
    // V8 compiles a function when it is first called.
    diagnose({ '/nothing.ts': '' }, '/nothing.ts');
    compiled.write(script.createCachedData().toString('base64'));
  }
  return (...question) => {
    const problems = withTimeLimit(limits.total, () => diagnose(...question));
    // An interrupted check leaves TypeScript in an unknown state.
    if (!problems) diagnose = load();
    return problems;
  };
}

async function bundle(): Promise<string> {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    entryPoints: [`${root}/src/grading/typecheck/checker.ts`],
    bundle: true,
    write: false,
    minify: true,
    format: 'iife',
    globalName: 'lockstep',
    footer: { js: 'lockstep.createChecker;' },
    target: 'es2022',
    // TypeScript then requests none of Node's modules.
    define: { 'process.browser': 'true' },
    external: ['fs', 'path', 'os', 'crypto', 'inspector', 'perf_hooks', 'source-map-support'],
  });
  return outputFiles[0]!.text;
}
