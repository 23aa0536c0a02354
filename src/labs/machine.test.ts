import { expect, it, vi } from 'vitest';
import { filesOf, readStub } from '../grading/cli/catalogue.ts';
import { root } from '../lib/node/repo-root.ts';
import { readText } from '../lib/node/read-text.ts';
import { withAnswer } from './sandboxed-solution.ts';
import { commandsOf } from './commands.ts';
import { compileAnswer } from './compile.ts';
import { machineOf, rehearse as rehearseCompiled } from './machine.ts';

const exercise = 'state-machines/bank-account';
const solution = readText(filesOf(exercise, root).solution);
const commands = commandsOf(200);
const rehearse = async (text: string, patience?: number) =>
  rehearseCompiled(await compileAnswer(exercise, text), commands, patience);
/** Applies them to a new account. */
const apply = async (commands: readonly unknown[]) =>
  withAnswer(await compileAnswer(exercise, solution), (answer) => machineOf(answer)(commands));

const first = "if (command.kind === 'open')";
/** The solution with a different line in `applyOpen`. */
const withLine = (line: string) => solution.replace(first, `${line} ${first}`);

it('applies commands to an account, and shows the outcome and the whole state', async () => {
  const applied = await apply([{ kind: 'open' }, { kind: 'deposit', cents: 250 }]);
  expect(applied[1]).toEqual({ outcome: 'done', state: "{ status: 'open', balance: 250 }" });
});

it('knows a finished file from an unfinished one', async () => {
  expect(await rehearse(solution)).toBe(true);
  expect(await rehearse(readStub(exercise, root))).toBe(false);
});

it('names the line that throws', async () => {
  const line = 1 + solution.split(first)[0]!.split('\n').length - 1;
  await expect(rehearse(withLine("throw new Error('no money');"))).rejects.toThrow(
    `Line ${line}: Error: no money. The command was { kind: 'deposit', cents: 390 }, and the account { status: 'open', balance: 0 }.`,
  );
});

it('ends an endless loop', async () => {
  await expect(rehearse(withLine('for (;;) {}'))).rejects.toThrow(
    /ran for more than 1 second without finishing/,
  );
});

it('names the line that does not compile', async () => {
  await expect(rehearse('\nconst = 1;')).rejects.toThrow(/^Line 2: /);
});

it('says which export is missing', async () => {
  await expect(rehearse('export const newAccount = 1;')).rejects.toThrow(/does not export `apply`/);
});

it('takes commands of which some succeed and some are refused', async () => {
  const outcomes = new Set((await apply(commands)).map(({ outcome }) => outcome));
  expect(outcomes).toEqual(new Set(['done', 'insufficient-funds']));
});

it('ends a call that no loop counter can see', async () => {
  const pattern = withLine("/^(a+)+$/.test('a'.repeat(50) + '!');");
  await expect(rehearse(pattern, 200)).rejects.toThrow('200 commands take more than 0.2 seconds.');
});

it('does not print what the machine prints', async () => {
  const log = vi.spyOn(console, 'log');
  expect(await rehearse(withLine("console.log('here');"))).toBe(true);
  expect(log).not.toHaveBeenCalled();
  log.mockRestore();
});
