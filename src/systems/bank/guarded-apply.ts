import { firstDifference } from '../aeron/difference.ts';
import { freeze, NotDeterministic, sealed } from '../events/determinism-guard.ts';
import { describe } from '../../lib/text/describe-value.ts';
import { WorldError } from '../../sim/index.ts';
import type { Bank, BankMachine, Transition } from './types.ts';

/**
 * Applies a line with the learner’s machine. @throws WorldError with a sentence that names the function and the line, if it throws or returns
 * something else than a bank and an answer
 */
export function applyExplained({ apply }: BankMachine, bank: Bank, text: string): Transition {
  const result = explained('applyLine', `at “${text}”`, () => apply(bank, text));
  const flaw = flawOfResult(result);
  if (flaw !== undefined) throw new WorldError(`applyLine ${flaw} at “${text}”.`);
  return result;
}

/** The same without a clock and random numbers, and twice: the second result must be the first one. */
export function applyCarefully({ initial, apply }: BankMachine, bank: Bank, text: string): Transition {
  const alone = () => sealed('applyLine', () => apply(bank, text), 'use only the function’s arguments');
  freeze(bank);
  const result = freeze(applyExplained({ initial, apply: alone }, bank, text));
  const differs = firstDifference(result, apply(bank, text));
  if (differs)
    throw new WorldError(
      `applyLine isn’t deterministic. Called twice with the same bank and “${text}”, it returned different results: ${differs.path} was ${differs.one}, and then ${differs.other}. Keep all of its state in the bank.`,
    );
  return result;
}

/** Adds the name of the learner’s function to what it throws. */
export function explained<Result>(name: string, where: string, run: () => Result): Result {
  try {
    return run();
  } catch (error) {
    if (error instanceof WorldError) throw error;
    throw new WorldError(sentenceOn(name, where, error), undefined, error);
  }
}

function sentenceOn(name: string, where: string, error: unknown): string {
  if (error instanceof NotDeterministic) return `${error.message} It happened ${where}.`;
  const what = error instanceof Error ? `${error.name}: ${error.message}` : describe(error);
  const isInPlace =
    error instanceof TypeError && /read.?only|not extensible|Cannot (add|delete|assign)/i.test(error.message);
  return `${name} ${isInPlace ? 'mutated its arguments' : 'threw'} ${where}: ${what}`;
}

/** Whether a sentence is about one of the learner’s functions for the bank, and not about the server that calls them. */
export const isOfPart = (sentence: string): boolean =>
  /^(applyLine|entriesAfter|take|statementOf)\b/.test(sentence);

/** What is wrong with a result, as the rest of a sentence. */
function flawOfResult(result: unknown): string | undefined {
  if (!isRecord(result) || !isRecord(result['state'])) return 'did not return { state, output }';
  const { state, output } = result;
  if (typeof output !== 'string') return `returned an output that is not a string: ${JSON.stringify(output)}`;
  const { book, rule, trail } = state;
  if (!isRecord(book) || !isRecord(book['accounts']) || typeof rule !== 'number' || !Array.isArray(trail))
    return 'returned a state that is not a bank with book, rule and trail';
  for (const [name, account] of Object.entries(book['accounts'])) {
    const balance = isRecord(account) && account['status'] === 'open' ? account['balance'] : 0;
    if (!Number.isSafeInteger(balance))
      return `left ${name} with ${String(balance)} cents, which isn’t a whole number,`;
  }
  return undefined;
}

const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
