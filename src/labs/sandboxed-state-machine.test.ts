import { expect, it, vi } from 'vitest';
import { exerciseFilePaths, readStub } from '../catalogue/catalogue.ts';
import { repoRoot } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { withSandboxedSolution } from './sandboxed-solution.ts';
import { accountCommands } from './account-commands.ts';
import { compileSolution } from './compile-solution.ts';
import { sandboxedStateMachine, dryRunSolution } from './sandboxed-state-machine.ts';

const exercise = 'state-machines/bank-account';
const solution = readText(exerciseFilePaths(exercise, repoRoot).solution);
const commands = accountCommands(200);
const dryRunText = async (text: string, timeoutMs?: number) =>
  dryRunSolution(await compileSolution(exercise, text), commands, timeoutMs);
/** Applies commands to a new account. */
const apply = async (commands: readonly unknown[]) =>
  withSandboxedSolution(await compileSolution(exercise, solution), (answer) =>
    sandboxedStateMachine(answer)(commands),
  );

const first = "if (command.kind === 'open')";
/** The reference solution with an extra statement in `applyToOpenAccount`. */
const withLine = (line: string) => solution.replace(first, `${line} ${first}`);

it('applies commands to an account, and shows the outcome and the whole state', async () => {
  const applied = await apply([{ kind: 'open' }, { kind: 'deposit', cents: 250 }]);
  expect(applied[1]).toEqual({ outcome: 'done', state: "{ status: 'open', balance: 250 }" });
});

it('distinguishes a finished solution from an unfinished one', async () => {
  await dryRunText(solution);
  await expect(dryRunText(readStub(exercise, repoRoot))).rejects.toThrow(
    /bank-account\.ts:\d+: .*To do: .* Finish that/,
  );
});

it('names the line that throws', async () => {
  const line = 1 + solution.split(first)[0]!.split('\n').length - 1;
  await expect(dryRunText(withLine("throw new Error('no money');"))).rejects.toThrow(
    `exercises/${exercise}.ts:${line}: Error: no money. The command was { kind: 'deposit', cents: 390 }, and the account { status: 'open', balance: 0 }.`,
  );
});

it('stops an infinite loop', async () => {
  await expect(dryRunText(withLine('for (;;) {}'))).rejects.toThrow(
    /ran for more than 1 second without finishing/,
  );
});

it('names the line that does not compile', async () => {
  await expect(dryRunText('\nconst = 1;')).rejects.toThrow(`exercises/${exercise}.ts:2: `);
});

it('says which export is missing', async () => {
  await expect(dryRunText('export const newAccount = 1;')).rejects.toThrow(/does not export `apply`/);
});

it('gets a workload in which some commands succeed and some are rejected', async () => {
  const outcomes = new Set((await apply(commands)).map(({ outcome }) => outcome));
  expect(outcomes).toEqual(new Set(['done', 'insufficient-funds']));
});

it('times out a hang that the loop guard can’t detect', async () => {
  const pattern = withLine("/^(a+)+$/.test('a'.repeat(50) + '!');");
  await expect(dryRunText(pattern, 200)).rejects.toThrow('200 commands take more than 0.2 seconds.');
});

it('does not print what the machine prints', async () => {
  const log = vi.spyOn(console, 'log');
  await dryRunText(withLine("console.log('here');"));
  expect(log).not.toHaveBeenCalled();
  log.mockRestore();
});
