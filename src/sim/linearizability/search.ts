import { deepEqual } from '../../lib/data/deep-equal.ts';
import type { StateMachine } from '../state-machine.ts';
import type { History, Operation } from './history.ts';
import { createRemainingOperations } from './remaining-operations.ts';

/** The sequential specification: a single state machine that executes one command at a time. */
export interface SequentialModel<State, Command, Reply> {
  readonly machine: StateMachine<State, Command, Reply>;
  /** Commands with different keys must not affect each other. Each key is then checked separately, which is much faster. */
  readonly keyOf?: (command: Command) => string;
  /** Whether a command leaves every state unchanged. This speeds up the search. */
  readonly isRead?: (command: Command) => boolean;
}

/** The order that was found, as indices into the history, or why there is none. */
export type LinearizationResult = { readonly order: readonly number[] } | 'none' | 'unknown';

/** Whether this reply is acceptable for the operation. */
export type ReplyPredicate<Command, Reply> = (operation: Operation<Command, Reply>, reply: Reply) => boolean;

export interface LinearizationSearchOptions<Command, Reply> {
  /** How many steps of the machine the search may try. */
  readonly budget: number;
  /**
   * Try only the log's order. A command that isn't in the log then had no effect if it's pending, and can
   * take effect at any time otherwise.
   */
  readonly followsLog?: boolean;
  /** Defaults to comparing with the recorded reply. */
  readonly accepts?: ReplyPredicate<Command, Reply>;
}

/** An operation that may come next, and the state after it. */
interface Choice<State> {
  readonly index: number;
  readonly after: State;
}

/**
 * Searches for a linearization: an order of the operations, each between its invocation and its response, in
 * which the machine returns the recorded replies. This is Wing and Gong's search (1993), with Lowe's cache of
 * visited configurations (2017).
 */
export function findLinearization<State, Command, Reply>(
  { machine, isRead = () => false }: SequentialModel<State, Command, Reply>,
  history: History<Command, Reply>,
  { budget, followsLog = false, accepts = matchesRecordedReply }: LinearizationSearchOptions<Command, Reply>,
): LinearizationResult {
  const remaining = createRemainingOperations(history);
  const logged = followsLog ? inLogOrder(history) : [];
  const previousEqual = previousEqualPending(history);
  const path: { readonly index: number; readonly before: State; readonly others: Choice<State>[] }[] = [];
  /**
   * The configurations that failed, each with the bit sets of pending operations that had been linearized by
   * then.
   */
  const failed = new Map<string, Int32Array[]>();
  let state = machine.initial;
  let logPosition = 0;
  let steps = 0;

  const isNextInLog = (index: number): boolean =>
    history[index]!.logIndex === undefined
      ? history[index]!.response !== null
      : index === logged[logPosition];
  const isNextAmongEquals = (index: number): boolean =>
    previousEqual[index] === undefined || remaining.isRemoved(previousEqual[index]);
  const isEligible = followsLog ? isNextInLog : isNextAmongEquals;

  /**
   * The operations that can come next. The one that completed first is the most promising, and is last in the
   * list.
   */
  function choices(): Choice<State>[] {
    const found: Choice<State>[] = [];
    for (let index = remaining.first(); index !== null; index = remaining.after(index)) {
      if (!isEligible(index)) continue;
      const operation = history[index]!;
      const { command, response } = operation;
      steps += 1;
      const { state: after, output } = machine.apply(state, command);
      if (!accepts(operation, output)) continue;
      // A read that matches now can be linearized now, so the alternatives needn't be tried.
      if (response !== null && isRead(command)) return [{ index, after }];
      if (response !== null || followsLog || after !== state) found.push({ index, after });
    }
    return found.sort((one, other) => endOf(history[other.index]!) - endOf(history[one.index]!));
  }

  const { completed, pending } = remaining.removed;
  const configurationKey = (): string => `${logPosition} ${completed.join()} ${JSON.stringify(state)}`;
  /** Whether this configuration already failed with at least the same pending operations still available. */
  const isKnownFailure = (): boolean =>
    failed
      .get(configurationKey())
      ?.some((before) => before.every((word, at) => (word & ~pending[at]!) === 0)) ?? false;
  const recordFailure = (): void => {
    const name = configurationKey();
    const known = failed.get(name);
    if (known) known.push(pending.slice());
    else failed.set(name, [pending.slice()]);
  };

  const noChoices: Choice<State>[] = [];
  for (let others = choices(); remaining.completedCount() > 0;) {
    if (steps > budget) return 'unknown';
    const next = others.pop();
    if (next) {
      path.push({ index: next.index, before: state, others });
      remaining.remove(next.index);
      if (next.index === logged[logPosition]) logPosition += 1;
      state = next.after;
      others = failed.size > 0 && isKnownFailure() ? noChoices : choices();
    } else {
      const last = path.pop();
      if (last === undefined) return 'none';
      if (others !== noChoices) recordFailure();
      remaining.restore(last.index);
      if (last.index === logged[logPosition - 1]) logPosition -= 1;
      ({ before: state, others } = last);
    }
  }
  return { order: path.map(({ index }) => index) };
}

export const matchesRecordedReply = ({ response }: Operation, reply: unknown): boolean =>
  response === null || deepEqual(response.reply, reply);

const endOf = ({ response }: Operation): number => response?.order ?? Number.MAX_SAFE_INTEGER;

const inLogOrder = (history: History): readonly number[] =>
  [...history.keys()]
    .filter((index) => history[index]!.logIndex !== undefined)
    .sort((one, other) => history[one]!.logIndex! - history[other]!.logIndex!);

/**
 * For each pending operation, the index of the previous pending one with an equal command. They're
 * interchangeable, so the search takes them only in this order (symmetry reduction).
 */
function previousEqualPending(history: History): readonly (number | undefined)[] {
  const previousEqual: (number | undefined)[] = [];
  const last = new Map<string, number>();
  const inOrder = [...history.entries()].sort(
    ([, one], [, other]) => one.invocation.order - other.invocation.order,
  );
  for (const [index, { command, response }] of inOrder) {
    if (response !== null) continue;
    const text = JSON.stringify(command);
    previousEqual[index] = last.get(text);
    last.set(text, index);
  }
  return previousEqual;
}
