import * as v from 'valibot';
import { escapeControlCharacters } from '../lib/text/escape-control.ts';
import type { ExerciseId } from '../grading/verdict/verdict.ts';
import { readSourcesAsWritten } from '../grading/cli/read-sources-as-written.ts';
import { describeSourceOwners } from '../grading/verdict/sources-as-written.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { validateSandboxOutput, withSandboxedSolution, type CompiledSolution } from './sandboxed-solution.ts';
import type { AuditResult } from './bank/audit.ts';
import { generateBankRequests, type BankRequest } from './bank/requests.ts';
import { accountCommandOf, accountCommands } from './account-commands.ts';
import { compileAsWritten } from './compile-solution.ts';
import { dryRunSolution } from './sandboxed-state-machine.ts';
import type { LabWorkload } from './workload.ts';

/** How many commands the dry run applies before the servers start. */
const dryRunCommands = 1_000;

/**
 * The learner's bank account, or the reference solution if theirs isn't started.
 *
 * @throws Error if the learner's code can't run
 */
export async function accountWorkload(): Promise<LabWorkload> {
  const chosen = await chooseSolution('state-machines/bank-account', accountCommands(dryRunCommands));
  return { ...chosen, name: 'bank account', commandOf: accountCommandOf };
}

/**
 * The learner's capstone bank. Reference solutions replace the modules that aren't started.
 *
 * @throws Error if the learner's code can't run
 */
export async function bankWorkload(commands: number): Promise<LabWorkload> {
  const lines = generateBankRequests(commands);
  const commandOf = (id: number) => lines[id]!.text;
  const chosen = await chooseSolution(
    'capstone/fault-injection',
    lines.slice(0, dryRunCommands).map(({ text }) => text),
  );
  return {
    ...chosen,
    name: 'bank',
    commandOf,
    audit: (ids) =>
      auditInSandbox(
        chosen.machine,
        ids.map((id) => lines[id]!),
      ),
  };
}

const auditResultSchema = v.object({ passed: v.boolean(), messages: v.array(v.string()) });

/**
 * Audits the bank in a sandbox.
 *
 * @throws Error with a message for the learner
 */
export async function auditInSandbox(
  machine: CompiledSolution,
  log: readonly BankRequest[],
): Promise<AuditResult> {
  const timeoutMs = Math.max(30_000, 30 * log.length);
  const response = await withSandboxedSolution(machine, (bank) =>
    bank.call('audit', log, 'Its audit takes', timeoutMs),
  );
  return escapeControlCharacters(validateSandboxOutput(auditResultSchema, response));
}

/**
 * The learner's solution, or the reference solution if theirs isn't started.
 *
 * @throws Error if it can't run
 */
async function chooseSolution(
  exercise: ExerciseId,
  commands: readonly unknown[],
): Promise<Pick<LabWorkload, 'owner' | 'message' | 'machine'>> {
  const chosen = await readSourcesAsWritten(exercise, repoRoot);
  // The bank imports the Raft server, but a replica doesn't run it.
  const runsOnReplicas = (id: ExerciseId) => !id.startsWith('raft/');
  const [own, references] = [chosen.own.filter(runsOnReplicas), chosen.references.filter(runsOnReplicas)];
  try {
    const machine = await compileAsWritten(exercise, chosen);
    await dryRunSolution(machine, commands);
    const message = `Each replica runs ${describeSourceOwners({ own, references })}.`;
    return { owner: own.length > 0 ? 'own' : 'reference', machine, message };
  } catch (error) {
    throw new Error(`Your state machine cannot run. ${(error as Error).message}`, { cause: error });
  }
}
