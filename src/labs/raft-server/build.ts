import { existsSync, writeFileSync } from 'node:fs';
import { serialize } from 'node:v8';
import { build } from 'esbuild';
import * as v from 'valibot';
import { escapeControlCharacters } from '../../lib/text/escape-control.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import {
  validateSandboxOutput,
  UnfinishedSolutionError,
  withSandboxedSolution,
  type CompiledSolution,
} from '../sandboxed-solution.ts';
import { compileWithDependencies } from '../compile-solution.ts';

export interface ServerBuild {
  /** The path of the server's bundled script. */
  readonly program: string;
  /** The path of the learner's compiled Raft. See `ServerConfig`. */
  readonly raft?: string;
  /** A message that says whose Raft runs, and why. */
  readonly message: string;
}

const exercise = 'raft/raft-node';
const file = `exercises/${exercise}.ts`;

/**
 * Builds what each server runs: the learner's `raft/raft-node` if it works, and otherwise the course's Raft.
 */
export async function buildServer(folder: string): Promise<ServerBuild> {
  const program = `${folder}/server.mjs`;
  const path = `${repoRoot}/${file}`;
  const { answer, message } = await compileAndSmokeTestRaft(existsSync(path) ? readText(path) : '');
  const raft = answer && `${folder}/raft`;
  if (raft) writeFileSync(raft, serialize(answer));
  // A bundle starts in a tenth of the time that Node needs to compile and load a hundred modules.
  await build({
    entryPoints: [`${repoRoot}/src/labs/raft-server/server.ts`],
    outfile: program,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    sourcemap: true,
  });
  return { program, raft, message };
}

/**
 * Tests the learner's Raft in the simulator.
 *
 * @param text the source of `raft/raft-node`
 * @returns a message for the learner, and the compiled solution if it works
 */
export async function compileAndSmokeTestRaft(
  text: string,
): Promise<{ readonly answer?: CompiledSolution; readonly message: string }> {
  let problem: string;
  try {
    const { answer } = await compileWithDependencies(exercise, text);
    const response = await withSandboxedSolution(answer, (raft) =>
      raft.call('smokeTest', undefined, 'A simulated run takes'),
    );
    problem = escapeControlCharacters(validateSandboxOutput(v.string(), response));
    if (problem === '') return { answer, message: `Each server runs your own ${file}.` };
  } catch (error) {
    problem =
      error instanceof UnfinishedSolutionError
        ? 'is not finished.'
        : `cannot run. ${(error as Error).message}`;
  }
  return { message: `Each server runs the course’s Raft, because ${file} ${problem}` };
}
