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

export interface VerdictStore {
  keyOf(request: GradingInputs): string;
  read(key: string): Verdict | undefined;
  write(key: string, verdict: Verdict): void;
}

const grader = ['src/grading/cli/grade.ts', 'src/grading/sandbox/worker/sandbox.entry.ts'];

export function createVerdictStore(): VerdictStore {
  const fingerprints = new Map<string, string>();
  const codeOf = (modules: readonly string[]) => {
    const key = modules.join();
    return fingerprints.get(key) ?? fingerprints.set(key, hashSources([...grader, ...modules])).get(key)!;
  };
  return {
    keyOf(request) {
      const texts = [request.suite.suite, request.solution, ...Object.values(request.dependencies)];
      return createHash('sha256')
        .update(codeOf(courseModulesIn(texts.join('\n'))))
        .update(JSON.stringify(request))
        .digest('hex')
        .slice(0, 32);
    },
    read(key) {
      const text = readCached(`${folder}/${key}.json`);
      return text === undefined ? undefined : (JSON.parse(text) as Verdict);
    },
    write(key, verdict) {
      if (isVerdictReproducible(verdict)) writeCached(`${folder}/${key}.json`, JSON.stringify(verdict));
    },
  };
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
