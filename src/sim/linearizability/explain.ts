import { run, type StateMachine } from '../state-machine.ts';
import { deepEqual } from '../../lib/data/deep-equal.ts';
import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import type { CheckResult } from '../check-result.ts';
import { formatList } from '../../lib/text/format-list.ts';
import { partitionPoint } from '../../lib/data/partition-point.ts';
import { formatOperation, type History, type Operation } from './history.ts';
import {
  matchesRecordedReply,
  type ReplyPredicate,
  type LinearizationResult,
  type SequentialModel,
} from './search.ts';

/**
 * Locates a linearizability violation: `event` is the trace index of the first response that no order
 * explains.
 */
export interface LinearizabilityViolation {
  readonly event: number;
}

/** Searches for a linearization of a history, among all orders or only in log order. */
export type LinearizationSearch<Command, Reply> = (
  history: History<Command, Reply>,
  accepts?: ReplyPredicate<Command, Reply>,
) => LinearizationResult;

/** Returns the shortest prefix of a history that isn't linearizable. Its last response is the violation. */
export function shortestFailingPrefix<Command, Reply>(
  history: History<Command, Reply>,
  find: LinearizationSearch<Command, Reply>,
): History<Command, Reply> {
  const responseOrders = history.flatMap(({ response }) => response?.order ?? []).sort((a, b) => a - b);
  // Binary search works because every extension of a non-linearizable history is also non-linearizable.
  const validCount = partitionPoint(
    responseOrders.slice(0, -1),
    (order) => find(upTo(history, order)) !== 'none',
  );
  return upTo(history, responseOrders[validCount]!);
}

/** The history as of event `order`. Operations that complete later become pending. */
const upTo = <Command, Reply>(history: History<Command, Reply>, order: number): History<Command, Reply> =>
  history
    .filter(({ invocation }) => invocation.order <= order)
    .map((each) => (each.response && each.response.order > order ? { ...each, response: null } : each));

/**
 * Explains in one sentence why the last response of a history is wrong: which results were possible, and
 * which earlier operations rule out the actual one.
 *
 * @param find the search that found no linearization
 */
export function explainViolation<State, Command, Reply>(
  { machine, isRead = () => false }: SequentialModel<State, Command, Reply>,
  history: History<Command, Reply>,
  find: LinearizationSearch<Command, Reply>,
  inLogOrder: LinearizationSearch<Command, Reply>,
): CheckResult<LinearizabilityViolation> {
  const event = Math.max(...history.map(({ response }) => response?.order ?? -1));
  const failing = history.find(({ response }) => response?.order === event)!;
  const isLogged = find === inLogOrder;
  /** Whether the operation may have changed the state. */
  const mayHaveWritten = ({ command, response, logIndex }: Operation<Command, Reply>) =>
    response !== null || (isLogged ? logIndex !== undefined : !isRead(command));
  const others = history.filter((each) => each !== failing && mayHaveWritten(each));
  const conflicting = others
    .filter(({ response }) => response !== null && response.order < failing.invocation.order)
    .filter((each) => typeof inLogOrder(history.filter((other) => other !== each)) === 'object');
  const possible = possibleReplies(machine, history, failing, find).map((reply) =>
    formatValueCompactly(reply),
  );
  const canListReplies = possible.length > 0 && possible.length <= maxListedReplies;
  const expected = canListReplies ? `, so the result could only be ${formatList(possible, 'or')}` : '';
  const reason =
    conflicting.length > 0
      ? `${formatList(conflicting.map(formatOperation), 'and')} had completed before it started`
      : others.length > 0
        ? `there were also ${formatList(others.slice(-4).map(formatOperation), 'and')}`
        : 'no operation came before it';
  const conclusion = isLogged ? 'the order of the log does not explain' : 'no order explains';
  const message = `${formatOperation(failing)} returned ${formatValueCompactly(failing.response!.reply)}, which ${conclusion}: ${reason}${expected}.`;
  return { kind: 'violated', message, event };
}

const maxListedReplies = 4;

/**
 * The results that some order would explain, up to `maxListedReplies + 1`. Empty if a search exceeded its
 * budget.
 */
function possibleReplies<State, Command, Reply>(
  machine: StateMachine<State, Command, Reply>,
  history: History<Command, Reply>,
  failing: Operation<Command, Reply>,
  find: LinearizationSearch<Command, Reply>,
): readonly Reply[] {
  const possible: Reply[] = [];
  while (possible.length <= maxListedReplies) {
    const found = find(history, (operation, reply) =>
      operation === failing
        ? !possible.some((each) => deepEqual(each, reply))
        : matchesRecordedReply(operation, reply),
    );
    if (found === 'unknown') return [];
    if (found === 'none') break;
    const inOrder = found.order.map((index) => history[index]!);
    const outputs = run(
      machine,
      inOrder.map(({ command }) => command),
    );
    possible.push(outputs[inOrder.indexOf(failing)]!.output);
  }
  return possible;
}
