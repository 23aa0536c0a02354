import { ok, combineResults, type CheckResult } from '../check-result.ts';
import {
  explainViolation,
  shortestFailingPrefix,
  type LinearizationSearch,
  type LinearizabilityViolation,
} from './explain.ts';
import type { History, Operation } from './history.ts';
import { findLinearization, type SequentialModel } from './search.ts';

export interface LinearizabilityOptions {
  /** How many steps of the machine each search may try. */
  readonly budget?: number;
  /** Whether the log shows when each command with this key took effect, and which ones did not. */
  readonly isLogged?: (key: string) => boolean;
}

/**
 * Checks whether a history is linearizable (Herlihy and Wing 1990), separately for each key.
 *
 * It tries the log's order first, which explains a correct cluster's history however many operations are
 * pending. If that fails, it searches all orders. If that exceeds the budget, the log's verdict stands where
 * `isLogged` allows it, and otherwise the result is `unknown`.
 */
export function checkLinearizable<State, Command, Reply>(
  model: SequentialModel<State, Command, Reply>,
  history: History<Command, Reply>,
  { budget = 1_000_000, isLogged = () => false }: LinearizabilityOptions = {},
): CheckResult<LinearizabilityViolation> {
  const checked = [...partition(history, model.keyOf)].map(([key, part]) =>
    checkKey(model, part, budget, () => isLogged(key)),
  );
  return combineResults(checked.sort((one, other) => eventOf(one) - eventOf(other)));
}

const eventOf = (checked: CheckResult<LinearizabilityViolation>): number =>
  checked.kind === 'violated' ? checked.event : 0;

function partition<Command, Reply>(
  history: History<Command, Reply>,
  keyOf: (command: Command) => string = () => '',
): ReadonlyMap<string, History<Command, Reply>> {
  const parts = new Map<string, Operation<Command, Reply>[]>();
  for (const operation of history) {
    const key = keyOf(operation.command);
    const part = parts.get(key);
    if (part) part.push(operation);
    else parts.set(key, [operation]);
  }
  return parts;
}

function checkKey<State, Command, Reply>(
  model: SequentialModel<State, Command, Reply>,
  history: History<Command, Reply>,
  budget: number,
  isLogged: () => boolean,
): CheckResult<LinearizabilityViolation> {
  const inLogOrder: LinearizationSearch<Command, Reply> = (part, accepts) =>
    findLinearization(model, part, { budget, accepts, followsLog: true });
  const inAnyOrder: LinearizationSearch<Command, Reply> = (part, accepts) =>
    findLinearization(model, part, { budget, accepts });
  const violation = (part: History<Command, Reply>, find: LinearizationSearch<Command, Reply>) =>
    explainViolation(model, part, find, inLogOrder);

  const logResult = inLogOrder(history);
  if (typeof logResult === 'object') return ok;
  // The log's order explains every response in this prefix except the last, so no earlier one can be the
  // violation.
  const failingPrefix = logResult === 'none' ? shortestFailingPrefix(history, inLogOrder) : [];
  const found = inAnyOrder(failingPrefix);
  if (found === 'none') return violation(failingPrefix, inAnyOrder);
  const all = found === 'unknown' ? found : inAnyOrder(history);
  if (all === 'none') return violation(shortestFailingPrefix(history, inAnyOrder), inAnyOrder);
  if (all !== 'unknown') return ok;
  return logResult === 'none' && isLogged() ? violation(failingPrefix, inLogOrder) : unknown(history, budget);
}

function unknown(history: History, budget: number): CheckResult<never> {
  const pending = history.filter(({ response }) => response === null).length;
  const reason =
    pending === 0
      ? ''
      : ` ${pending} of them ${pending === 1 ? 'has' : 'have'} no response, so they may or may not have taken effect.`;
  return {
    kind: 'unknown',
    message: `The linearizability check gave up after ${budget} steps without finding a valid order for ${history.length} commands.${reason} Send fewer concurrent commands, or use different keys.`,
  };
}
