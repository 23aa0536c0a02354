import { createHash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import packageJson from '../../../package.json' with { type: 'json' };
import { exerciseFilePaths, filesUnder } from '../../catalogue/catalogue.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import type { ExerciseId } from '../verdict/verdict.ts';

/**
 * A cache key: a hash of the given sources, the installed packages and Node's version.
 *
 * @param sources paths relative to the root, or specifiers such as `#course/raft`. A module includes its
 * transitive imports, and a folder includes every file in it.
 */
export const hashSources = (sources: readonly string[]): string =>
  hashWithImports(sources, [process.version, digestOf('package-lock.json')]);

/**
 * Identifies the version of an exercise's tests: its suite, its reference solution, their imports, the grader and the
 * release. It doesn't depend on the machine, so a page and a terminal agree even if they use different Node versions.
 *
 * @param root the root folder of the course
 */
export function suiteFingerprint(id: ExerciseId, root: string): string {
  const { suite, solution } = exerciseFilePaths(id, '.');
  const texts = [suite, solution]
    .map((path) => `${root}/${path}`)
    .filter(existsSync)
    .map((path) => readText(path));
  const sources = [
    'src/grading/sandbox/worker/grade.ts',
    ...texts.flatMap((text) => resolveImports(text, suite)),
  ];
  return hashWithImports(sources, [packageJson.version, ...texts]).slice(0, 8);
}

function hashWithImports(sources: readonly string[], texts: readonly string[]): string {
  const hash = createHash('sha256');
  const add = (text: string) => hash.update(String(text.length)).update('\0').update(text);
  const paths = new Set(sources.flatMap((source) => filesIn(pathOfModule(source) ?? source)));
  // The loop also visits what it adds: all transitive imports, except packages and the learner's solutions.
  for (const path of paths) for (const imported of analyzeFile(path).imports) paths.add(imported);
  for (const path of [...paths].sort()) {
    add(path);
    add(digestOf(path));
  }
  texts.forEach(add);
  return hash.digest('hex').slice(0, 24);
}

const filesIn = (path: string): readonly string[] =>
  statSync(`${repoRoot}/${path}`).isDirectory()
    ? filesUnder(`${repoRoot}/${path}`, '')
        .map((file) => `${path}/${file}`)
        .filter((file) => statSync(`${repoRoot}/${file}`).isFile())
    : [path];

const fileCache = new Map<string, { readonly digest: string; readonly imports: readonly string[] }>();

function analyzeFile(path: string) {
  let seen = fileCache.get(path);
  if (!seen) {
    const text = readText(`${repoRoot}/${path}`);
    const digest = createHash('sha256').update(text).digest('hex');
    fileCache.set(path, (seen = { digest, imports: /\.tsx?$/.test(path) ? resolveImports(text, path) : [] }));
  }
  return seen;
}

const digestOf = (path: string) => analyzeFile(path).digest;

const importPattern =
  /^(?:import|export)\s(?:[^;'"]*?\sfrom\s)?\s*['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]/gm;

const resolveImports = (text: string, path: string): string[] =>
  [...text.matchAll(importPattern)].flatMap(
    ([, specifier, dynamicSpecifier]) => resolveImport((specifier ?? dynamicSpecifier)!, path) ?? [],
  );

function resolveImport(specifier: string, importer: string): string | undefined {
  const path =
    pathOfModule(specifier) ??
    (specifier.startsWith('.') ? new URL(specifier, `file:///${importer}`).pathname.slice(1) : undefined);
  if (path === undefined || path.startsWith('exercises/')) return undefined;
  return existsSync(`${repoRoot}/${path}`) ? path : undefined;
}

/**
 * Resolves a specifier such as `#course/raft` or `#solution/raft/request-vote` through `imports` in
 * package.json.
 */
export function pathOfModule(specifier: string): string | undefined {
  for (const [name, path] of Object.entries(packageJson.imports)) {
    const [start, end] = name.split('*') as [string, string?];
    const isMatch = end === undefined ? specifier === name : specifier.startsWith(start);
    if (isMatch && typeof path === 'string')
      return path.slice('./'.length).replace('*', specifier.slice(start.length));
  }
  return undefined;
}
