import { Script } from 'node:vm';
import type { JSDocParsingMode } from 'typescript';
import type {
  InMemoryLanguageService,
  createInMemoryLanguageService,
} from '../typecheck/language-service.ts';
import { timeLimitsMs } from '../verdict/time-limits.ts';
import { openBuildCache } from './build-cache.ts';
import { readTypeLibrary } from './type-library.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { withTimeLimit } from './time-limit.ts';

/** Returns undefined if the check took longer than `timeLimitsMs.total`, which some recursive types do. */
export type TimeLimitedTypeCheck = (
  ...args: Parameters<InMemoryLanguageService['diagnose']>
) => ReturnType<InMemoryLanguageService['diagnose']> | undefined;

let opened: Promise<TimeLimitedTypeCheck> | undefined;

/** Loads the type checker once per process. It's the same code as in the browser. */
export const loadTypeChecker = (): Promise<TimeLimitedTypeCheck> => (opened ??= open());

/** Skips the comments, which only the editor shows. */
const parseForTypeErrors: JSDocParsingMode.ParseForTypeErrors = 2;

/**
 * Importing TypeScript takes longer than grading a solution, so it's bundled once and cached with V8's code
 * cache.
 */
async function open(): Promise<TimeLimitedTypeCheck> {
  const sources = ['src/grading/cli/load-type-checker.ts', 'src/grading/typecheck/language-service.ts'];
  const bundled = openBuildCache('checker', sources);
  const compiled = openBuildCache('checker-compiled', sources);
  const code = compiled.read();
  const script = new Script(bundled.read() ?? bundled.write(await bundle()), {
    cachedData: code === undefined ? undefined : Buffer.from(code, 'base64'),
  });
  const library = await readTypeLibrary();
  const load = () =>
    (script.runInThisContext() as typeof createInMemoryLanguageService)(library, parseForTypeErrors).diagnose;
  let diagnose = load();
  if (code === undefined) {
    // V8 compiles functions lazily, so run a check before saving the code cache.
    diagnose({ '/nothing.ts': '' }, '/nothing.ts');
    compiled.write(script.createCachedData().toString('base64'));
  }
  return (...args) => {
    const problems = withTimeLimit(timeLimitsMs.total, () => diagnose(...args));
    // An interrupted check leaves TypeScript in an unknown state.
    if (!problems) diagnose = load();
    return problems;
  };
}

async function bundle(): Promise<string> {
  const { build } = await import('esbuild');
  const { outputFiles } = await build({
    entryPoints: [`${repoRoot}/src/grading/typecheck/language-service.ts`],
    bundle: true,
    write: false,
    minify: true,
    format: 'iife',
    globalName: 'lockstep',
    footer: { js: 'lockstep.createInMemoryLanguageService;' },
    target: 'es2022',
    // Keeps TypeScript from requiring Node's modules.
    define: { 'process.browser': 'true' },
    external: ['fs', 'path', 'os', 'crypto', 'inspector', 'perf_hooks', 'source-map-support'],
  });
  return outputFiles[0]!.text;
}
