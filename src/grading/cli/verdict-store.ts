import { createHash } from 'node:crypto';
import { existsSync, readdirSync, rmSync, statSync } from 'node:fs';
import { courseModulesIn } from '../compiler/course-modules.ts';
import { readCached, unlessRefused, writeCached } from '../../lib/node/cache-file.ts';
import { fingerprint } from './fingerprint.ts';
import { root } from '../../lib/node/repo-root.ts';
import { isFinal, type ExerciseId, type Verdict } from '../verdict/verdict.ts';
import type { Imports, Parts } from '../verdict/dependencies.ts';
import type { SuiteFiles } from '../sandbox/prepare.ts';

export interface JudgeRequest {
  readonly exercise: ExerciseId;
  readonly answer: string;
  readonly stub: string;
  readonly parts: Parts;
  readonly suite: SuiteFiles;
  readonly imports: Imports;
  readonly seed?: number;
  readonly checkTypes: boolean;
}

/**
 * The same answer, suite and grader give the same verdict, so it is stored in `.lockstep/verdicts`, under a name that
 * changes with any of them.
 */
const folder = `${root}/.lockstep/verdicts`;

/** Several times the number of the course's own answers. */
const most = 5_000;

export interface VerdictStore {
  keyOf(request: JudgeRequest): string;
  read(key: string): Verdict | undefined;
  write(key: string, verdict: Verdict): void;
}

const grader = ['src/grading/cli/grade.ts', 'src/grading/sandbox/worker/sandbox.entry.ts'];

export function verdictStore(): VerdictStore {
  const fingerprints = new Map<string, string>();
  const codeOf = (modules: readonly string[]) => {
    const key = modules.join();
    return fingerprints.get(key) ?? fingerprints.set(key, fingerprint([...grader, ...modules])).get(key)!;
  };
  return {
    keyOf(request) {
      const { suite, play = '' } = request.suite;
      const texts = [suite, play, request.answer, ...Object.values(request.parts)];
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
      if (isFinal(verdict)) writeCached(`${folder}/${key}.json`, JSON.stringify(verdict));
    },
  };
}

/** If there are too many, deletes all but the newest. */
export const tidyVerdicts = (): void =>
  unlessRefused(() => {
    const files = existsSync(folder) ? readdirSync(folder) : [];
    if (files.length <= most) return;
    // Another run may have deleted some of them meanwhile.
    const writtenAt = (file: string) =>
      statSync(`${folder}/${file}`, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    const age = new Map(files.map((file) => [file, writtenAt(file)]));
    files.sort((a, b) => age.get(b)! - age.get(a)!);
    for (const file of files.slice(most / 2)) rmSync(`${folder}/${file}`, { recursive: true, force: true });
  });
