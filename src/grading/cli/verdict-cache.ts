import { createHash } from 'node:crypto';
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { courseModulesIn } from '../compiler/course-modules.ts';
import { readCached, ignoringFsErrors, writeCached } from '../../lib/node/cache-file.ts';
import { hashSources } from './hash-sources.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { isVerdictReproducible, type ExerciseId, type Verdict } from '../verdict/verdict.ts';
import type { AllowedImports, DependencySources } from '../verdict/exercise-dependencies.ts';
import type { SuiteFiles } from '../sandbox/compile-job.ts';

/**
 * All inputs that determine a verdict. `solution` is the learner's source code.
 */
export interface GradingInputs {
  readonly exercise: ExerciseId;
  readonly solution: string;
  readonly dependencies: DependencySources;
  readonly suite: SuiteFiles;
  readonly imports: AllowedImports;
  readonly seed?: number;
  readonly isFull?: boolean;
  readonly checkTypes: boolean;
}

/** Caches verdicts in `.lockstep/verdicts`, keyed by a hash of the solution, the suite and the grader. */
const folder = `${repoRoot}/.lockstep/verdicts`;

/** Several times the number of the course's own solutions, variants and buggy solutions. */
const maxEntries = 5_000;

const grader = ['src/grading/cli/grade.ts', 'src/grading/sandbox/worker/sandbox.entry.ts'];

/** Hashes of the grader, by the course modules that they include. */
const codeHashes = new Map<string, string>();

export function verdictCacheKey(request: GradingInputs): string {
  const texts = [request.suite.suite, request.solution, ...Object.values(request.dependencies)];
  const modules = courseModulesIn(texts.join('\n'));
  const codeHash = codeHashes.get(modules.join()) ?? hashSources([...grader, ...modules]);
  codeHashes.set(modules.join(), codeHash);
  return createHash('sha256').update(codeHash).update(JSON.stringify(request)).digest('hex').slice(0, 32);
}

export function readCachedVerdict(key: string): Verdict | undefined {
  const text = readCached(`${folder}/${key}.json`);
  return text === undefined ? undefined : (JSON.parse(text) as Verdict);
}

export function cacheVerdict(key: string, verdict: Verdict): void {
  if (isVerdictReproducible(verdict)) writeCached(`${folder}/${key}.json`, JSON.stringify(verdict));
}

/** Deletes the oldest cached verdicts if there are too many. */
export const pruneVerdictCache = (): void =>
  ignoringFsErrors(() => {
    const files = existsSync(folder) ? readdirSync(folder) : [];
    if (files.length <= maxEntries) return;
    // Another run may have deleted some of them meanwhile.
    const writtenAt = (file: string) =>
      statSync(`${folder}/${file}`, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    const age = new Map(files.map((file) => [file, writtenAt(file)]));
    files.sort((a, b) => age.get(b)! - age.get(a)!);
    for (const file of files.slice(maxEntries / 2))
      rmSync(`${folder}/${file}`, { recursive: true, force: true });
  });
