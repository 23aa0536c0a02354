/** Prints the learner's data literally, because only the learner knows what it means. */
import { deepEqual } from '../../../lib/data/deep-equal.ts';
import { effectsOf, type ObservedStep, type SystemDescription } from '../../../sim/trace/description.ts';
import type { ClientRequest } from '../staged-server/types.ts';
import type { Reply } from '../types.ts';
import type { AppliedEntry, HostCall, HostedState } from './program.ts';
import { findRepetitions } from './stall.ts';

export const formatRequest = (request: ClientRequest | null): string =>
  request ? `“${request.command}” (${request.clientId} #${request.seq})` : 'a no-op';

export function formatResult(reply: Reply): string {
  if (reply.kind === 'not-leader') return `try ${reply.leader ?? 'another server'}`;
  return reply.kind === 'done' ? String(reply.output) : reply.kind;
}

/**
 * Shortens long lists and strings instead of cutting off the end, so that every field keeps its value.
 *
 * @param hidden objects to leave out, which include the enclosing ones
 */
export function formatData(value: unknown, maxItems = 4, hidden: readonly unknown[] = []): string {
  if (typeof value === 'string' && hidden.length > 0) {
    const text = value.replace(/^\[(\d+),\{"machine.*\}\]$/, '(snapshot up to $1)') || '""';
    return text.length > 50 ? `${text.slice(0, 30)}…(${text.length} characters)` : text;
  }
  if (typeof value !== 'object' || value === null) return String(value);
  if (hidden.length > 7 || hidden.includes(value)) return '…';
  if (Object.keys(value).join() === 'clientId,seq,command') return `“${(value as ClientRequest).command}”`;
  const format = (item: unknown) => formatData(item, maxItems, [...hidden, value]);
  const list = <Item>(items: Item[], max: number, formatItem: (item: Item) => string) =>
    items.length <= Math.max(max, maxItems) + 1
      ? items.map(formatItem)
      : [
          formatItem(items[0]!),
          `…${items.length - max} more`,
          ...items.slice(items.length + 1 - max).map(formatItem),
        ];
  if (Array.isArray(value) || value instanceof Set) {
    const items = [...value];
    // A list that starts with a primitive can be a tuple.
    return `[${list(items, typeof items[0] === 'object' ? maxItems : 10, format).join(', ')}]`;
  }
  const fields = (value instanceof Map ? [...value] : Object.entries(value)).filter(
    ([, field]) => !hidden.includes(field) && typeof field !== 'function',
  );
  const name = value.constructor?.name.replace(/^(Object|Map)$/, '') ?? '';
  return `${name}{${list(fields, value instanceof Map ? 6 : 20, ([key, field]) => `${key}=${format(field)}`).join(' ')}}`;
}

/** Completes a sentence that starts with the server's name. */
export function formatCall(call: HostCall, maxItems?: number): string {
  if (call.kind === 'send') return `sends to ${call.to}: ${formatData(call.message, maxItems)}`;
  if (call.kind === 'persist') return `saves ${call.key}: ${formatData(call.value, maxItems, [call])}`;
  if (call.kind === 'apply')
    return `applies entry ${call.position}: ${formatRequest((call.command as AppliedEntry).request)}`;
  if (call.kind === 'reply')
    return `responds to ${call.client} #${call.request}: ${formatResult(call.reply)}`;
  if (call.kind === 'setTimer') return `sets timer ${call.timer} to ${[call.after].flat().join('–')} ms`;
  if (call.kind === 'cancelTimer') return `cancels timer ${call.timer}`;
  return call.kind === 'note' ? `logs: ${call.text}` : call.kind;
}

/** `status()` doesn't tell a candidate from a follower, so only a leader has a role. */
export const hostedDescription: SystemDescription<HostedState, unknown, string, Reply> = {
  isLiteral: true,
  legend:
    'Messages and saved values are your server’s own data. A message that repeats the one before it is left out. “c1 #2” is the second request of client c1.',
  message: (message) => ({ text: formatData(message, 1).replace(/^\{(.*)\}$/, '$1') }),
  response: (reply) => ({
    text: formatResult(reply),
    visibility: reply.kind === 'not-leader' ? 'routine' : undefined,
  }),
  state: ({ role, currentTerm, lastApplied }) => ({
    role: role.kind === 'leader' ? 'leader' : undefined,
    term: currentTerm,
    text: `applied ${lastApplied}`,
  }),
  caption: ({ input, before, after, effects }, { name, verb }) => [
    input.kind === 'timer' && `${name}’s “${input.timer}” ${verb('timer fires', 'timers fire')}.`,
    before.role.kind !== after.role.kind && after.role.kind === 'leader'
      ? `${name} ${verb('leads')} term ${after.currentTerm}.`
      : before.currentTerm !== after.currentTerm &&
        `${name} ${verb('is', 'are')} in term ${after.currentTerm}.`,
    [...new Map(effectsOf({ effects }, 'write').map((write) => [write.key, write])).values()]
      .slice(0, 3)
      .map((write) => `${name} ${verb('saves')} “${write.key}”: ${formatData(write.value, 2, [write])}.`),
    effects
      .filter((effect) => effect.kind === 'apply')
      .slice(-3)
      .map((call) => `${name} ${formatCall(call).replace('applies', verb('applies', 'apply'))}.`),
    after !== before &&
      after.calls.map((call) => call.kind === 'note' && `${name} ${verb('logs')} “${call.text}”.`),
  ],
  repetitions: findRepetitions,
  isRelevant: (step) =>
    isNewMessage(step) ||
    effectsOf(step, 'write').length > 0 ||
    (step.after !== step.before && step.after.calls.some(({ kind }) => kind === 'note')),
};

/** Whether a step handles a message that differs from its sender's previous one. */
function isNewMessage({ input, previous }: ObservedStep): boolean {
  if (input.kind !== 'message') return false;
  for (let step = previous; step; step = step.previous)
    if (step.input.kind === 'message' && step.input.from[0] === input.from[0])
      return !deepEqual(step.input.message, input.message);
  return true;
}
