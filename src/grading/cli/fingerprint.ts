import { createHash } from 'node:crypto';
import { existsSync, statSync } from 'node:fs';
import packageJson from '../../../package.json' with { type: 'json' };
import { filesUnder } from './catalogue.ts';
import { root } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';

/**
 * A hash of everything that a result depends on: the same sources, packages and Node give the same hash.
 *
 * @param sources paths from the root, or names such as `#course/raft`. A module includes everything that it imports,
 * a folder every file in it.
 * @param more whatever else the result depends on
 */
export function fingerprint(sources: readonly string[], ...more: readonly string[]): string {
  const hash = createHash('sha256');
  const add = (text: string) => hash.update(String(text.length)).update('\0').update(text);
  for (const path of [
    ...importedBy(sources.flatMap((source) => filesIn(pathOfModule(source) ?? source))),
  ].sort()) {
    add(path);
    add(digestOf(path));
  }
  for (const text of [process.version, digestOf('package-lock.json'), ...more]) add(text);
  return hash.digest('hex').slice(0, 24);
}

const filesIn = (path: string): readonly string[] =>
  statSync(`${root}/${path}`).isDirectory()
    ? filesUnder(`${root}/${path}`, '')
        .map((file) => `${path}/${file}`)
        .filter((file) => statSync(`${root}/${file}`).isFile())
    : [path];

/** These files and everything that they import, except packages and the learner's answers. */
function importedBy(paths: readonly string[]): Set<string> {
  const found = new Set<string>();
  const open = [...paths];
  for (let path = open.pop(); path !== undefined; path = open.pop()) {
    if (found.has(path)) continue;
    found.add(path);
    open.push(...importsIn(path));
  }
  return found;
}

const known = new Map<string, { readonly digest: string; readonly imports: readonly string[] }>();

function look(path: string) {
  let seen = known.get(path);
  if (!seen) {
    const text = readText(`${root}/${path}`);
    const digest = createHash('sha256').update(text).digest('hex');
    known.set(path, (seen = { digest, imports: /\.tsx?$/.test(path) ? resolveImports(text, path) : [] }));
  }
  return seen;
}

const digestOf = (path: string) => look(path).digest;
const importsIn = (path: string) => look(path).imports;

const importing =
  /^(?:import|export)\s(?:[^;'"]*?\sfrom\s)?\s*['"]([^'"]+)['"]|\bimport\(\s*['"]([^'"]+)['"]/gm;

const resolveImports = (text: string, path: string): string[] =>
  [...text.matchAll(importing)].flatMap(
    ([, specifier, late]) => resolveImport((specifier ?? late)!, path) ?? [],
  );

function resolveImport(specifier: string, importer: string): string | undefined {
  const path =
    pathOfModule(specifier) ??
    (specifier.startsWith('.') ? new URL(specifier, `file:///${importer}`).pathname.slice(1) : undefined);
  if (path === undefined || path.startsWith('exercises/')) return undefined;
  return existsSync(`${root}/${path}`) ? path : undefined;
}

/** The path that `imports` in package.json gives a name, such as `#course/raft` or `#solution/raft/grant-vote`. */
export function pathOfModule(specifier: string): string | undefined {
  for (const [name, path] of Object.entries(packageJson.imports)) {
    const [start, end] = name.split('*') as [string, string?];
    const isIt = end === undefined ? specifier === name : specifier.startsWith(start);
    if (isIt && typeof path === 'string')
      return path.slice('./'.length).replace('*', specifier.slice(start.length));
  }
  return undefined;
}
