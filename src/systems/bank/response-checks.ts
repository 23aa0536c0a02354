import type { Reply } from '../raft/index.ts';
import type { NodeId, Time, Trace, TraceEvent, World } from '../../sim/index.ts';
import type { AppliedCommand, BankViolation } from './differential-check.ts';
import { parseCommand } from './parse-command.ts';
import { describeRequest } from './describe-requests.ts';

interface ClientCall {
  readonly client: NodeId;
  readonly text: string;
  /** The index of the event at which the client sent the request. */
  readonly invokedAt: number;
  /** The index of the event at which it received the bank's output, or `Infinity`. */
  returnedAt: number;
  output: unknown;
  /**
   * Whether it received any response, even one that only says that a later request from the same client came
   * first.
   */
  hasResponse: boolean;
}

/**
 * Checks linearizability, with the log as the witness order: responses must match a single bank that applies
 * the commands in log order, and a command that was sent after another one completed must come after it.
 */
export function checkResponses(
  { events }: Trace,
  applied: readonly AppliedCommand[],
): BankViolation | undefined {
  const calls = callsIn(events);
  const raftViolation = (message: string): BankViolation => ({ property: 'raft', message });
  const appliedCalls = new Set<ClientCall>();
  let latest: ClientCall | undefined;
  for (const { client, request, output } of applied) {
    const call = calls.get(`${client} ${request}`);
    if (!call) continue;
    appliedCalls.add(call);
    if (call.returnedAt !== Infinity && call.output !== output)
      return raftViolation(
        `${client} received “${String(call.output)}” for “${call.text}”. In log order, the expected response is “${output}”.`,
      );
    if (latest && call.returnedAt < latest.invokedAt)
      return raftViolation(
        `“${call.text}” completed before ${latest.client} sent “${latest.text}”, but comes after it in the log.`,
      );
    if (!latest || call.invokedAt > latest.invokedAt) latest = call;
  }
  for (const call of calls.values())
    if (call.returnedAt !== Infinity && !appliedCalls.has(call))
      return raftViolation(
        `${call.client} received “${String(call.output)}” for “${call.text}”, but according to the log it never took effect.`,
      );
  return undefined;
}

function callsIn(events: Trace['events']): ReadonlyMap<string, ClientCall> {
  const calls = new Map<string, ClientCall>();
  events.forEach((event, index) => {
    if (event.kind === 'invoke') {
      const { node: client, request, command } = event;
      const call = {
        client,
        text: String(command),
        invokedAt: index,
        returnedAt: Infinity,
        output: undefined,
        hasResponse: false,
      };
      calls.set(`${client} ${request}`, call);
    }
    if (event.kind !== 'return') return;
    const reply = event.reply as Reply;
    const call = calls.get(`${event.node} ${event.request}`);
    if (!call) return;
    call.hasResponse = true;
    if (reply.kind === 'done') Object.assign(call, { returnedAt: index, output: reply.output });
  });
  return calls;
}

/** Checks liveness: every request must have received a response. */
export function checkLiveness({ events }: Trace): BankViolation | undefined {
  const callsByKey = new Map<string, ClientCall>();
  for (const call of callsIn(events).values()) {
    const parsed = parseCommand(call.text);
    const key = parsed?.kind === 'request' ? parsed.request.key : call.text;
    // One response is enough, whichever device receives it.
    if (call.hasResponse || !callsByKey.has(key)) callsByKey.set(key, call);
  }
  const pending = [...callsByKey.values()].find(({ hasResponse }) => !hasResponse);
  if (!pending) return undefined;
  const parsed = parseCommand(pending.text);
  const description =
    parsed?.kind === 'request'
      ? `request ${parsed.request.key}, ${describeRequest(parsed.request)}`
      : `“${pending.text}”`;
  return {
    property: 'liveness',
    message: `${pending.client} never received the result of ${description}, although the faults stopped long before the run ended.`,
  };
}

/**
 * How long ago the last fault and the last request must be before the cluster must have responded to
 * everything.
 */
const recoveryTimeMs: Time = 1_500;
const responseTimeoutMs: Time = 500;

/** Whether all nodes are up, no link is cut, and the cluster has had time to recover from the last fault. */
export function hasClusterRecovered({ events }: Trace, { nodes, status, now }: World): boolean {
  if (nodes.some((node) => status(node) !== 'up')) return false;
  const cutLinks = new Set<string>();
  let lastFault = 0;
  let lastRequest = 0;
  for (const event of events) {
    if (event.kind === 'cut') cutLinks.add(`${event.node} ${event.to}`);
    if (event.kind === 'heal') cutLinks.delete(`${event.node} ${event.to}`);
    if (event.kind === 'invoke') lastRequest = event.at;
    if (faultKinds.has(event.kind)) lastFault = event.at;
  }
  return cutLinks.size === 0 && lastFault <= now - recoveryTimeMs && lastRequest <= now - responseTimeoutMs;
}

const faultKinds: ReadonlySet<TraceEvent['kind']> = new Set([
  'start',
  'crash',
  'stop',
  'pause',
  'resume',
  'cut',
  'heal',
  'lose',
  'delay',
]);
