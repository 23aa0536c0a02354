import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import { stackWithoutMessage, isFrozenMutationMessage } from '../../lib/text/normalize-js-errors.ts';
import { effectKinds } from '../intervention.ts';
import { closestMatch } from '../../lib/text/did-you-mean.ts';
import type { Input, NodeId } from '../program.ts';
import type { Time } from '../time.ts';
import type { ScheduledEvent } from './internal-types.ts';

/**
 * A program threw or returned something invalid, or an option is invalid. The message says what's wrong,
 * where, and what to do.
 */
export class WorldError extends Error {
  override readonly name = 'WorldError';
  /** The node whose program broke the rule, if a program did. */
  readonly node: NodeId | undefined;

  constructor(message: string, node?: NodeId, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.node = node;
    // Show the author the stack of the program, not that of the world.
    const stack = cause instanceof Error ? (cause.stack ?? '') : '';
    if (stack) this.stack = `${this.name}: ${message}${stackWithoutMessage(stack)}`;
  }
}

export function stepThrewError(node: NodeId, input: Input<unknown>, error: unknown): WorldError {
  const errorWith = (message: string) => new WorldError(message, node, error);
  if (error instanceof WorldError) return errorWith(error.message);
  const when = `while handling ${describeInput(input)}`;
  if (error instanceof Error && error.name === 'UnfinishedError')
    return errorWith(`${node} reached unfinished code ${when}. ${error.message}`);
  if (error instanceof TypeError && isFrozenMutationMessage(error.message))
    return errorWith(
      `${node} mutated its input ${when} (${error.message}). A step must return a new state without changing the old state or the message.`,
    );
  return errorWith(`${node} threw ${when}: ${formatError(error)}`);
}

export const initThrewError = (node: NodeId, error: unknown): WorldError =>
  new WorldError(
    error instanceof WorldError ? error.message : `${node} threw in init: ${formatError(error)}`,
    node,
    error,
  );

export function invalidStepResultError(node: NodeId, input: Input<unknown>, step: unknown): WorldError {
  const returned =
    typeof step !== 'object' || step === null
      ? formatValueCompactly(step, 40)
      : !('state' in step) || step.state === undefined
        ? 'no state'
        : 'no list of effects';
  return new WorldError(
    `${node} returned ${returned} while handling ${describeInput(input)}. A step must return { state, effects }, with effects: [] if there is nothing to do.`,
    node,
  );
}

export class NotPlainDataError extends WorldError {}

export const notPlainDataError = (node: NodeId, where: string, problem: string): WorldError =>
  new NotPlainDataError(
    `${node} returned something that is not plain data ${where}: ${problem}. States and effects are recorded, written to disk or sent, so use plain objects, arrays, strings, finite numbers, booleans and null.`,
    node,
  );

export function unknownEffectError(node: NodeId, effect: unknown): WorldError {
  const kind =
    typeof effect === 'object' && effect !== null && 'kind' in effect ? String(effect.kind) : undefined;
  if (kind === undefined) {
    return new WorldError(
      `${node} returned ${formatValueCompactly(effect, 40)} as an effect. Every effect needs a kind.`,
      node,
    );
  }
  const suggestion = closestMatch(kind, effectKinds);
  const hint = suggestion === undefined ? '' : ` Did you mean ${suggestion}?`;
  return new WorldError(
    `${node} returned an effect of unknown kind ${kind}.${hint} The valid kinds are ${effectKinds.join(', ')}.`,
    node,
  );
}

export const unknownNodeError = (node: NodeId, to: unknown, nodes: readonly NodeId[]): WorldError =>
  new WorldError(
    `${node} sent a message to ${formatValueCompactly(to)}, which doesn’t exist. The nodes are ${nodes.join(', ')}.`,
    node,
  );

export const unknownClientError = (node: NodeId, client: unknown): WorldError =>
  new WorldError(
    `${node} replied to ${formatValueCompactly(client)}, which hasn’t sent a request. Reply to the client that sent the request.`,
    node,
  );

export const invalidTimerError = (node: NodeId, timer: string, after: unknown): WorldError =>
  new WorldError(
    `${node} set its ${timer} timer to ${formatValueCompactly(after)}. Use a non-negative whole number of milliseconds, or a range [from, to].`,
    node,
  );

export function budgetExceededError(
  budget: number,
  now: Time,
  next: ScheduledEvent | undefined,
  until?: Time,
): WorldError {
  const position = `${now} ms of simulated time, where ${describeNextEvent(next)}`;
  return new WorldError(
    until === undefined
      ? `The run is still going after ${budget} events, at ${position}. It might never end, so give it an end time.`
      : `The run did not reach ${until} ms within ${budget} events. It is at ${position}. Generate fewer events, or raise the event budget.`,
    next?.kind === 'timer' ? next.host.id : next?.kind === 'message' ? next.link.to : undefined,
  );
}

function describeNextEvent(next: ScheduledEvent | undefined): string {
  if (next?.kind === 'timer') return `${next.host.id}’s ${next.timer} timer fires next`;
  if (next?.kind === 'message') return `a message from ${next.link.from} to ${next.link.to} comes next`;
  if (next?.kind === 'sync') return `the disk of ${next.host.id} is ready next`;
  return 'the script continues';
}

/** Describes an input for an error message: `the message “ack” from n2`. */
export function describeInput(input: Input<unknown>): string {
  switch (input.kind) {
    case 'start':
      return 'its start event';
    case 'message':
      return `the message “${formatValueCompactly(input.message, 60)}” from ${input.from}`;
    case 'timer':
      return `its timer ${input.timer}`;
    case 'request':
      return `the request “${formatValueCompactly(input.command, 60)}” from ${input.client}`;
  }
}

const formatError = (error: unknown): string =>
  error instanceof Error ? `${error.name}: ${error.message}` : formatValueCompactly(error);
