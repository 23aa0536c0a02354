import { run, type StateMachine } from '../state-machine.ts';
import { sameState } from '../../lib/data/deep-equal.ts';
import { describe } from '../../lib/text/describe-value.ts';
import type { CheckResult } from '../check-result.ts';
import { formatList } from '../../lib/text/format-list.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { nameOperation, type History, type Operation } from './history.ts';
import { asAnswered, type Accepts, type LinearizationResult, type SequentialModel } from './search.ts';

/** The number of the event with the first wrong answer. */
export interface WrongAnswer {
  readonly event: number;
}

/** Looks for an order that explains a history, among all orders or only along the log. */
export type Find<Command, Reply> = (
  history: History<Command, Reply>,
  accepts?: Accepts<Command, Reply>,
) => LinearizationResult;

/** The shortest beginning of a history that has no order. Its last answer is the wrong one. */
export function upToWrong<Command, Reply>(
  history: History<Command, Reply>,
  find: Find<Command, Reply>,
): History<Command, Reply> {
  const answers = history.flatMap(({ answered }) => answered?.order ?? []).sort((a, b) => a - b);
  // If no order explains a history, none explains a longer one.
  const right = partitionPoint(answers.slice(0, -1), (order) => find(upTo(history, order)) !== 'none');
  return upTo(history, answers[right]!);
}

/** The part of a history that was known at one moment. */
const upTo = <Command, Reply>(history: History<Command, Reply>, order: number): History<Command, Reply> =>
  history
    .filter(({ asked }) => asked.order <= order)
    .map((each) => (each.answered && each.answered.order > order ? { ...each, answered: null } : each));

/**
 * Explains in one sentence why the last answer of a history is wrong: the answers that would have been possible, and the earlier operations that
 * rule out the given one.
 *
 * @param find the search that found no order
 */
export function explain<State, Command, Reply>(
  { machine, isRead = () => false }: SequentialModel<State, Command, Reply>,
  history: History<Command, Reply>,
  find: Find<Command, Reply>,
  alongLog: Find<Command, Reply>,
): CheckResult<WrongAnswer> {
  const event = Math.max(...history.map(({ answered }) => answered?.order ?? -1));
  const wrong = history.find(({ answered }) => answered?.order === event)!;
  const isLogged = find === alongLog;
  /** Whether the operation may have changed the state. */
  const counts = ({ command, answered, place }: Operation<Command, Reply>) =>
    answered !== null || (isLogged ? place !== undefined : !isRead(command));
  const others = history.filter((each) => each !== wrong && counts(each));
  const culprits = others
    .filter(({ answered }) => answered !== null && answered.order < wrong.asked.order)
    .filter((each) => typeof alongLog(history.filter((other) => other !== each)) === 'object');
  const possible = possibleReplies(machine, history, wrong, find).map((reply) => describe(reply));
  const isShort = possible.length > 0 && possible.length <= mostReplies;
  const only = isShort ? `, so the result could only be ${formatList(possible, 'or')}` : '';
  const why =
    culprits.length > 0
      ? `${formatList(culprits.map(nameOperation), 'and')} had completed before it started`
      : others.length > 0
        ? `there were also ${formatList(others.slice(-4).map(nameOperation), 'and')}`
        : 'no operation came before it';
  const judge = isLogged ? 'the order of the log does not explain' : 'no order explains';
  const sentence = `${nameOperation(wrong)} returned ${describe(wrong.answered!.reply)}, which ${judge}: ${why}${only}.`;
  return { kind: 'broken', sentence, event };
}

const mostReplies = 4;

/** The answers that some order would explain: all of them, one more than can be listed, or none if a search was given up. */
function possibleReplies<State, Command, Reply>(
  machine: StateMachine<State, Command, Reply>,
  history: History<Command, Reply>,
  wrong: Operation<Command, Reply>,
  find: Find<Command, Reply>,
): readonly Reply[] {
  const possible: Reply[] = [];
  while (possible.length <= mostReplies) {
    const found = find(history, (operation, reply) =>
      operation === wrong ? !possible.some((each) => sameState(each, reply)) : asAnswered(operation, reply),
    );
    if (found === 'gave up') return [];
    if (found === 'none') break;
    const inOrder = found.order.map((index) => history[index]!);
    const outputs = run(
      machine,
      inOrder.map(({ command }) => command),
    );
    possible.push(outputs[inOrder.indexOf(wrong)]!.output);
  }
  return possible;
}
