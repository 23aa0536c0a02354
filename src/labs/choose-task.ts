import { existsSync } from 'node:fs';
import * as v from 'valibot';
import { printable } from '../lib/text/escape-control.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import { filesOf, readSolution } from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { expected, withAnswer, type CompiledAnswer } from './sandboxed-solution.ts';
import type { Findings } from './bank/audit.ts';
import { businessOf, type Sent } from './bank/orders.ts';
import { commandOf, commandsOf } from './commands.ts';
import { compileWithParts } from './compile.ts';
import { rehearse } from './machine.ts';
import type { Task } from './workload.ts';

/** How many commands a machine gets before the servers start. */
const rehearsed = 1_000;

/** The learner's bank account, or the reference while that is unfinished. @throws Error if it cannot run */
export async function accountTask(): Promise<Task> {
  const chosen = await choose('state-machines/bank-account', commandsOf(rehearsed));
  return { ...chosen, name: 'bank account', commandOf };
}

/** The learner's whole bank, with those of its parts that solve their exercises. @throws Error if it cannot run */
export async function bankTask(commands: number): Promise<Task> {
  const lines = businessOf(commands);
  const commandOf = (id: number) => lines[id]!.text;
  const chosen = await choose(
    'capstone/under-the-storm',
    lines.slice(0, rehearsed).map(({ text }) => text),
  );
  return {
    ...chosen,
    name: 'bank',
    commandOf,
    audit: (ids) =>
      auditBank(
        chosen.machine,
        ids.map((id) => lines[id]!),
      ),
  };
}

const findings = v.object({ isRight: v.boolean(), sentences: v.array(v.string()) });

/** @throws Error with a sentence for the learner */
export async function auditBank(machine: CompiledAnswer, log: readonly Sent[]): Promise<Findings> {
  const patience = Math.max(30_000, 30 * log.length);
  const said = await withAnswer(machine, (bank) => bank.ask('audit', log, 'Its audit takes', patience));
  return printable(expected(findings, said));
}

/** The learner's file, or the reference if that is missing or unfinished. @throws Error if it cannot run */
async function choose(
  exercise: ExerciseId,
  commands: readonly unknown[],
): Promise<Pick<Task, 'whose' | 'why' | 'machine'>> {
  const { answer } = filesOf(exercise, root);
  const name = `exercises/${exercise}.ts`;
  const reference = async (reason: string) => {
    const { answer: machine, why } = await compileWithParts(exercise, readSolution(exercise, root));
    return { whose: 'reference' as const, machine, why: [`${name} ${reason}`, ...why] };
  };
  if (!existsSync(answer))
    return reference(
      `is missing, so the lab runs the reference solution. \`npm run reset -- ${exercise}\` restores your file.`,
    );
  try {
    const { answer: machine, why } = await compileWithParts(exercise, readText(answer));
    if (await rehearse(machine, commands)) return { whose: 'own', machine, why };
  } catch (error) {
    throw new Error(`${name} cannot run. ${(error as Error).message}`, { cause: error });
  }
  return reference('is not finished yet, so the lab runs the reference solution.');
}
