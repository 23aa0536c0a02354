import { sameState } from '../../lib/data/deep-equal.ts';
import type { StateMachine } from '../state-machine.ts';
import type { History, Operation } from './history.ts';
import { createTimeline } from './timeline.ts';

/** The behaviour that clients expect: a single machine that executes one command at a time. */
export interface SequentialModel<State, Command, Reply> {
  readonly machine: StateMachine<State, Command, Reply>;
  /** Commands with different keys must not affect each other. Each key is then checked separately, which is much faster. */
  readonly keyOf?: (command: Command) => string;
  /** Whether a command changes nothing in any state. The search is faster if it knows. */
  readonly isRead?: (command: Command) => boolean;
}

/** The order that was found, as indices into the history, or why there is none. */
export type LinearizationResult = { readonly order: readonly number[] } | 'none' | 'gave up';

/** Whether the client may have got this reply. */
export type Accepts<Command, Reply> = (operation: Operation<Command, Reply>, reply: Reply) => boolean;

export interface SearchOptions<Command, Reply> {
  /** How many steps of the machine the search may try. */
  readonly budget: number;
  /**
   * Whether only the order of the log is tried. A command without a place in the log then took no effect if it was not answered, and at any time
   * otherwise.
   */
  readonly alongLog?: boolean;
  /** Without it, every client got the answer that it got. */
  readonly accepts?: Accepts<Command, Reply>;
}

/** An operation that may come next, and the state after it. */
interface Choice<State> {
  readonly index: number;
  readonly after: State;
}

/**
 * Looks for an order of the operations, each at one moment between its request and its answer, in which the machine would have given these
 * answers (Herlihy and Wing 1990). The search is the one by Wing and Gong (1993), with Lowe's cache of visited configurations (2017).
 */
export function search<State, Command, Reply>(
  { machine, isRead = () => false }: SequentialModel<State, Command, Reply>,
  history: History<Command, Reply>,
  { budget, alongLog = false, accepts = asAnswered }: SearchOptions<Command, Reply>,
): LinearizationResult {
  const timeline = createTimeline(history);
  const logged = alongLog ? inLogOrder(history) : [];
  const alike = alikeBefore(history);
  const path: { readonly index: number; readonly before: State; readonly others: Choice<State>[] }[] = [];
  /** Where the search has failed, and the commands without an answer that it had used up by then. */
  const failed = new Map<string, Int32Array[]>();
  let state = machine.initial;
  let inLog = 0;
  let steps = 0;

  const isNextInLog = (index: number): boolean =>
    history[index]!.place === undefined ? history[index]!.answered !== null : index === logged[inLog];
  const isNextAlike = (index: number): boolean =>
    alike[index] === undefined || timeline.isTaken(alike[index]);
  const isOpen = alongLog ? isNextInLog : isNextAlike;

  /** The operations that may come next. The most promising one is the last: the one whose answer came first. */
  function choices(): Choice<State>[] {
    const found: Choice<State>[] = [];
    for (let index = timeline.first(); index !== null; index = timeline.after(index)) {
      if (!isOpen(index)) continue;
      const operation = history[index]!;
      const { command, answered } = operation;
      steps += 1;
      const { state: after, output } = machine.apply(state, command);
      if (!accepts(operation, output)) continue;
      // A read that fits now need not come later.
      if (answered !== null && isRead(command)) return [{ index, after }];
      if (answered !== null || alongLog || after !== state) found.push({ index, after });
    }
    return found.sort((one, other) => endOf(history[other.index]!) - endOf(history[one.index]!));
  }

  const { answered, others: used } = timeline.taken;
  const nameOfPlace = (): string => `${inLog} ${answered.join()} ${JSON.stringify(state)}`;
  /** The same answers have led to the same state before, with no fewer commands left that were not answered. The rest can only fail again. */
  const failsAgain = (): boolean =>
    failed.get(nameOfPlace())?.some((before) => before.every((word, at) => (word & ~used[at]!) === 0)) ??
    false;
  const remember = (): void => {
    const name = nameOfPlace();
    const known = failed.get(name);
    if (known) known.push(used.slice());
    else failed.set(name, [used.slice()]);
  };

  const nothing: Choice<State>[] = [];
  for (let others = choices(); timeline.unanswered() > 0;) {
    if (steps > budget) return 'gave up';
    const next = others.pop();
    if (next) {
      path.push({ index: next.index, before: state, others });
      timeline.take(next.index);
      if (next.index === logged[inLog]) inLog += 1;
      state = next.after;
      others = failed.size > 0 && failsAgain() ? nothing : choices();
    } else {
      const last = path.pop();
      if (last === undefined) return 'none';
      if (others !== nothing) remember();
      timeline.putBack(last.index);
      if (last.index === logged[inLog - 1]) inLog -= 1;
      ({ before: state, others } = last);
    }
  }
  return { order: path.map(({ index }) => index) };
}

export const asAnswered = ({ answered }: Operation, reply: unknown): boolean =>
  answered === null || sameState(answered.reply, reply);

const endOf = ({ answered }: Operation): number => answered?.order ?? Number.MAX_SAFE_INTEGER;

const inLogOrder = (history: History): readonly number[] =>
  [...history.keys()]
    .filter((index) => history[index]!.place !== undefined)
    .sort((one, other) => history[one]!.place! - history[other]!.place!);

/**
 * For each command without an answer: the equal one that was asked before it. It does not matter which of them took effect, so the search takes
 * them in this order.
 */
function alikeBefore(history: History): readonly (number | undefined)[] {
  const alike: (number | undefined)[] = [];
  const last = new Map<string, number>();
  const inOrder = [...history.entries()].sort(([, one], [, other]) => one.asked.order - other.asked.order);
  for (const [index, { command, answered }] of inOrder) {
    if (answered !== null) continue;
    const text = JSON.stringify(command);
    alike[index] = last.get(text);
    last.set(text, index);
  }
  return alike;
}
