import { describeFirstDifference, formatValueCompactly } from '../../lib/text/describe-value.ts';
import { deepFreeze } from '../../lib/data/deep-freeze.ts';
import { NotDeterministic, runDeterministic } from '../events/determinism-guard.ts';
import { WorldError } from '../../sim/index.ts';
import type { BankSnapshot, BankMachine, Transition } from './types.ts';

/**
 * Applies a command with the learner's state machine.
 *
 * @throws WorldError that names the function and the command, if it throws, or its response or a balance is
 * invalid
 */
export function applyValidated({ apply }: BankMachine, bank: BankSnapshot, text: string): Transition {
  const result = withErrorContext('applyCommand', `at “${text}”`, () => apply(bank, text));
  const problem = validateResult(result);
  if (problem !== undefined) throw new WorldError(`applyCommand ${problem} at “${text}”.`);
  return result;
}

/**
 * Like `applyValidated`, but also checks determinism: it blocks clocks and random numbers, and applies the command twice.
 */
export function applyGuarded({ initial, apply }: BankMachine, bank: BankSnapshot, text: string): Transition {
  const applyDeterministic = () =>
    runDeterministic('applyCommand', () => apply(bank, text), 'use only the function’s arguments');
  deepFreeze(bank);
  const result = deepFreeze(applyValidated({ initial, apply: applyDeterministic }, bank, text));
  const difference = describeFirstDifference(result, apply(bank, text));
  if (difference)
    throw new WorldError(
      `applyCommand isn’t deterministic. Called twice with the same bank and “${text}”, it returned different results: ${difference.path} was ${difference.one}, and then ${difference.other}. Keep all of its state in the bank.`,
    );
  return result;
}

/** Runs a learner's function, and adds its name to any error that it throws. */
export function withErrorContext<Result>(name: string, where: string, run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    if (error instanceof WorldError) throw error;
    throw new WorldError(formatError(name, where, error), undefined, error);
  }
}

function formatError(name: string, where: string, error: unknown): string {
  if (error instanceof NotDeterministic) return `${error.message} It happened ${where}.`;
  const detail = error instanceof Error ? `${error.name}: ${error.message}` : formatValueCompactly(error);
  const isMutation =
    error instanceof TypeError && /read.?only|not extensible|Cannot (add|delete|assign)/i.test(error.message);
  return `${name} ${isMutation ? 'changed an existing entry of the audit trail' : 'threw'} ${where}: ${detail}`;
}

/**
 * Whether an error message is about one of the learner's bank functions, rather than the Raft server that
 * calls them.
 */
export const isBankFunctionError = (message: string): boolean =>
  /^(applyCommand|entriesAfter|restoreBank|StatementReadModel)\b/.test(message);

/** What's wrong with a result, as a phrase that follows the function's name. Undefined if it's valid. */
function validateResult({ state, output }: Transition): string | undefined {
  if (typeof output !== 'string') return `returned ${formatValueCompactly(output)} instead of a response`;
  for (const [name, { balance }] of Object.entries(state.accounts))
    if (!Number.isSafeInteger(balance))
      return `left ${name} with ${balance} cents, which isn’t a whole number,`;
  return undefined;
}
