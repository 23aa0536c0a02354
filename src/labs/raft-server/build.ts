import { existsSync, writeFileSync } from 'node:fs';
import { serialize } from 'node:v8';
import { build } from 'esbuild';
import * as v from 'valibot';
import { printable } from '../../lib/text/escape-control.ts';
import { root } from '../../lib/node/repo-root.ts';
import { readText } from '../../lib/node/read-text.ts';
import { expected, Unfinished, withAnswer, type CompiledAnswer } from '../sandboxed-solution.ts';
import { compileWithParts } from '../compile.ts';

export interface Built {
  /** The program of a server, for Node. */
  readonly program: string;
  /** The file with the learner’s Raft, see `ServerPlan`. */
  readonly raft?: string;
  /** Says whose Raft runs, and why. */
  readonly sentence: string;
}

const exercise = 'raft/raft-node';
const file = `exercises/${exercise}.ts`;

/** Builds what each server runs: the learner’s `raft/raft-node` if that works, and otherwise the course’s Raft. */
export async function buildServer(folder: string): Promise<Built> {
  const program = `${folder}/server.mjs`;
  const path = `${root}/${file}`;
  const { answer, sentence } = await chooseRaft(existsSync(path) ? readText(path) : '');
  const raft = answer && `${folder}/raft`;
  if (raft) writeFileSync(raft, serialize(answer));
  // One file starts in a tenth of the time that Node needs to compile and load a hundred.
  await build({
    entryPoints: [`${root}/src/labs/raft-server/server.ts`],
    outfile: program,
    bundle: true,
    format: 'esm',
    platform: 'node',
    target: 'node20',
    sourcemap: true,
  });
  return { program, raft, sentence };
}

/** @param text the learner’s `raft/raft-node` @returns the answer only if it works */
export async function chooseRaft(
  text: string,
): Promise<{ readonly answer?: CompiledAnswer; readonly sentence: string }> {
  let flaw: string;
  try {
    const { answer } = await compileWithParts(exercise, text);
    const said = await withAnswer(answer, (raft) => raft.ask('rehearse', undefined, 'A simulated run takes'));
    flaw = printable(expected(v.string(), said));
    if (flaw === '') return { answer, sentence: `Each server runs your own ${file}.` };
  } catch (error) {
    flaw = error instanceof Unfinished ? 'is not finished.' : `cannot run. ${(error as Error).message}`;
  }
  return { sentence: `Each server runs the course’s Raft, because ${file} ${flaw}` };
}
