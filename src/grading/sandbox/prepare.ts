import { answerPath, isScenario } from '../verdict/answer-file.ts';
import {
  partOf,
  partPath,
  playPath,
  rightPath,
  unfinishedIn,
  unfinishedPath,
  type Imports,
  type Parts,
} from '../verdict/dependencies.ts';
import { answerModules, contractOf, precheck, type Contract } from '../verdict/precheck.ts';
import type { ExerciseId } from '../verdict/verdict.ts';
import type { CompileError } from '../compiler/compile.ts';
import {
  compileModule,
  compileProgram,
  type CompiledProgram,
  type ProgramModule,
} from '../compiler/program.ts';
import type { Job, CompiledJob, WorkerMessage } from './protocol.ts';
import type { CompiledSuite, GradeRequest } from './runner.ts';

export type Prepared = { readonly order: CompiledJob } | { readonly answer: WorkerMessage };

/**
 * Compiles what a job needs outside the worker: a worker lives for one run only, and would have to compile from a
 * cold start.
 */
export function prepare(job: Job): Prepared {
  try {
    if (job.do === 'run') {
      const { files, entry } = job;
      return { order: { do: 'run', files, program: compileProgram(files, entry) } };
    }
    const refused = precheck(job.exercise, job.answer, job.suite, job.parts);
    if (refused) return { answer: { say: 'refused', failure: refused } };
    const { exercise, suite, seed } = job;
    return { order: { do: 'grade', exercise, program: gradingProgram(job), right: suite.right, seed } };
  } catch (error) {
    // Report every error, because somebody is waiting for an answer.
    const { name, message, path, line, column, frame } = error as Partial<CompileError> & Error;
    return {
      answer: {
        say: 'failed',
        failure: { kind: 'does-not-compile', name, message, file: path, line, column, frame },
      },
    };
  }
}

const suitePath = (exercise: ExerciseId) => `/test/exercises/${exercise}/suite.test.ts`;

/** The files that judge an answer. */
export interface SuiteFiles {
  readonly suite: string;
  /** The content of `play.ts`, if the exercise has one. */
  readonly play?: string;
  /** The reference solution, then its variants. None if the answer is a scenario. */
  readonly right: readonly string[];
  /** The reference solutions of the exercises whose answers it can import. */
  readonly parts: Parts;
}

/** @throws CompileError */
export function compileSuite(
  exercise: ExerciseId,
  { suite, play, right, parts }: SuiteFiles,
  mayImport: Imports,
): CompiledSuite {
  const resolve = (specifier: string) =>
    specifier === `#exercise/${exercise}` ? answerPath(exercise) : specifier;
  const trusted = { guarded: false };
  const modules: Record<string, ProgramModule> = {
    [suitePath(exercise)]: compileModule(suite, suitePath(exercise), resolve, trusted),
  };
  if (play !== undefined) modules[playPath] = compileModule(play, playPath, resolve, trusted);
  for (const [nth, text] of right.entries()) {
    const path = rightPath(nth);
    modules[path] = compileModule(text, path, resolveFor(exercise, { mayImport }), trusted);
    addParts(modules, modules[path], parts, { mayImport });
  }
  return { ...contractOf(exercise, suite, mayImport), modules, right: right.length };
}

/** The suite as it is, and the answer with its parts, which the right answers use as well. */
function gradingProgram(request: GradeRequest): CompiledProgram {
  const { modules } = answerProgram(request, request.suite);
  return { entry: suitePath(request.exercise), modules: { ...request.suite.modules, ...modules } };
}

/**
 * The answer with instructions for the guard, and all parts that it can reach.
 *
 * @throws CompileError
 */
export function answerProgram(
  {
    exercise,
    answer,
    parts = {},
    stub,
  }: Pick<GradeRequest, 'exercise' | 'answer' | 'parts'> & { stub?: string },
  contract: Pick<Contract, 'mayImport'>,
): CompiledProgram {
  const entry = answerPath(exercise);
  if (isScenario(exercise)) return { entry, modules: { [entry]: textModule(answer) } };
  const compiled = compileModule(answer, entry, resolveFor(exercise, contract), { stub });
  const modules = { [entry]: compiled };
  addParts(modules, compiled, parts, contract);
  return { entry, modules };
}

/** A module whose default export is a text. */
const textModule = (text: string): ProgramModule => ({
  body: `(function(require,exports){exports.default=${JSON.stringify(text)}})`,
  imports: {},
});

function addParts(
  modules: Record<string, ProgramModule>,
  importer: ProgramModule,
  parts: Parts,
  contract: Pick<Contract, 'mayImport'>,
): void {
  for (const part of Object.keys(importer.imports).flatMap((specifier) => partOf(specifier) ?? [])) {
    const path = partPath(part);
    if (Object.hasOwn(modules, path)) continue;
    const resolve = resolveFor(part, contract);
    modules[path] = compileModule(
      parts[part]!,
      path,
      (specifier) => (specifier === '#course/unfinished' ? unfinishedPath(part) : resolve(specifier)),
      { apart: true },
    );
    modules[unfinishedPath(part)] = compileModule(
      unfinishedIn(part),
      unfinishedPath(part),
      (specifier) => specifier,
      { guarded: false },
    );
    addParts(modules, modules[path], parts, contract);
  }
}

/** Resolves the imports that an answer may use. */
function resolveFor(exercise: ExerciseId, { mayImport }: Pick<Contract, 'mayImport'>) {
  const allowed = answerModules(mayImport[exercise] ?? []);
  return (specifier: string) => {
    if (!allowed.includes(specifier)) return undefined;
    const part = partOf(specifier);
    return part === undefined ? specifier : partPath(part);
  };
}
