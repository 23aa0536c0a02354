import { courseModules } from '../compiler/course-modules.ts';
import type { TypeLibrary } from '../typecheck/checker.ts';
import { buildCache } from './build-cache.ts';

/** Reads the declarations from the cache, without loading TypeScript. */
export async function readTypeLibrary(): Promise<TypeLibrary> {
  const cache = buildCache('library', ['src/grading/cli/declarations.ts', ...courseModules]);
  return JSON.parse(cache.read() ?? cache.write(JSON.stringify(await gather()))) as TypeLibrary;
}

const gather = async () => (await import('./declarations.ts')).collectDeclarations();
