import { kept, together, type CheckResult } from '../check-result.ts';
import { explain, upToWrong, type Find, type WrongAnswer } from './explain.ts';
import type { History, Operation } from './history.ts';
import { search, type SequentialModel } from './search.ts';

export interface CheckOptions {
  /** How many steps of the machine each search may try. */
  readonly budget?: number;
  /** Whether the log shows when each command with this key took effect, and which ones did not. */
  readonly isLogged?: (key: string) => boolean;
}

/**
 * Judges whether the clients' answers are those of a single machine (Herlihy and Wing 1990). If there is a log, its order explains all answers
 * of a correct cluster, no matter how many clients wait. If it does not, another order may. If there are too many of them, the log decides.
 */
export function checkLinearizable<State, Command, Reply>(
  model: SequentialModel<State, Command, Reply>,
  history: History<Command, Reply>,
  { budget = 1_000_000, isLogged = () => false }: CheckOptions = {},
): CheckResult<WrongAnswer> {
  const judged = [...partition(history, model.keyOf)].map(([key, part]) =>
    checkKey(model, part, budget, () => isLogged(key)),
  );
  return together(judged.sort((one, other) => eventOf(one) - eventOf(other)));
}

const eventOf = (judged: CheckResult<WrongAnswer>): number => (judged.kind === 'broken' ? judged.event : 0);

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
): CheckResult<WrongAnswer> {
  const alongLog: Find<Command, Reply> = (part, accepts) =>
    search(model, part, { budget, accepts, alongLog: true });
  const inAnyOrder: Find<Command, Reply> = (part, accepts) => search(model, part, { budget, accepts });
  const broken = (part: History<Command, Reply>, find: Find<Command, Reply>) =>
    explain(model, part, find, alongLog);

  const logged = alongLog(history);
  if (typeof logged === 'object') return kept;
  // The log explains all answers before the last one here, so no earlier one can be wrong.
  const suspect = logged === 'none' ? upToWrong(history, alongLog) : [];
  const found = inAnyOrder(suspect);
  if (found === 'none') return broken(suspect, inAnyOrder);
  const all = found === 'gave up' ? found : inAnyOrder(history);
  if (all === 'none') return broken(upToWrong(history, inAnyOrder), inAnyOrder);
  if (all !== 'gave up') return kept;
  return logged === 'none' && isLogged() ? broken(suspect, alongLog) : unknown(history, budget);
}

function unknown(history: History, budget: number): CheckResult<never> {
  const waiting = history.filter(({ answered }) => answered === null).length;
  const why =
    waiting === 0
      ? ''
      : ` ${waiting} of them ${waiting === 1 ? 'has' : 'have'} no response, so they may or may not have taken effect.`;
  return {
    kind: 'unknown',
    sentence: `The linearizability check gave up after ${budget} steps without finding a valid order for ${history.length} commands.${why} Send fewer concurrent commands, or use different keys.`,
  };
}
