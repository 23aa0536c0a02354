import type { Reply } from '../raft/index.ts';
import type { NodeId, Time, Trace, TraceEvent, World } from '../../sim/index.ts';
import type { AppliedCommand, BankViolation } from './differential-check.ts';
import { parseCommand } from './parse-command.ts';
import { describeRequest } from './describe-requests.ts';

interface ClientCall {
  readonly client: NodeId;
  readonly text: string;
  /** The index of the event at which the client sent the request. */
  readonly from: number;
  /** The index of the event at which it received the bank's output, or `Infinity`. */
  until: number;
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
  const raft = (sentence: string): BankViolation => ({ property: 'raft', sentence });
  const known = new Set<ClientCall>();
  let latest: ClientCall | undefined;
  for (const { client, request, output } of applied) {
    const each = calls.get(`${client} ${request}`);
    if (!each) continue;
    known.add(each);
    if (each.until !== Infinity && each.output !== output)
      return raft(
        `${client} received “${String(each.output)}” for “${each.text}”. In log order, the expected response is “${output}”.`,
      );
    if (latest && each.until < latest.from)
      return raft(
        `“${each.text}” completed before ${latest.client} sent “${latest.text}”, but comes after it in the log.`,
      );
    if (!latest || each.from > latest.from) latest = each;
  }
  for (const each of calls.values())
    if (each.until !== Infinity && !known.has(each))
      return raft(
        `${each.client} received “${String(each.output)}” for “${each.text}”, but according to the log it never took effect.`,
      );
  return undefined;
}

function callsIn(events: Trace['events']): ReadonlyMap<string, ClientCall> {
  const calls = new Map<string, ClientCall>();
  events.forEach((event, from) => {
    if (event.kind === 'invoke') {
      const { node: client, request, command } = event;
      const open = {
        client,
        text: String(command),
        from,
        until: Infinity,
        output: undefined,
        hasResponse: false,
      };
      calls.set(`${client} ${request}`, open);
    }
    if (event.kind !== 'return') return;
    const reply = event.reply as Reply;
    const open = calls.get(`${event.node} ${event.request}`);
    if (!open) return;
    open.hasResponse = true;
    if (reply.kind === 'done') Object.assign(open, { until: from, output: reply.output });
  });
  return calls;
}

/** Checks liveness: every request must have received a response. */
export function checkLiveness({ events }: Trace): BankViolation | undefined {
  const last = new Map<string, ClientCall>();
  for (const each of callsIn(events).values()) {
    const parsed = parseCommand(each.text);
    const key = parsed?.kind === 'request' ? parsed.request.key : each.text;
    // One response is enough, whichever device receives it.
    if (each.hasResponse || !last.has(key)) last.set(key, each);
  }
  const pending = [...last.values()].find(({ hasResponse }) => !hasResponse);
  if (!pending) return undefined;
  const parsed = parseCommand(pending.text);
  const what =
    parsed?.kind === 'request'
      ? `request ${parsed.request.key}, ${describeRequest(parsed.request)}`
      : `“${pending.text}”`;
  return {
    property: 'liveness',
    sentence: `${pending.client} never received the result of ${what}, although the faults stopped long before the run ended.`,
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
  const cut = new Set<string>();
  let lastFault = 0;
  let lastRequest = 0;
  for (const event of events) {
    if (event.kind === 'cut') cut.add(`${event.node} ${event.to}`);
    if (event.kind === 'heal') cut.delete(`${event.node} ${event.to}`);
    if (event.kind === 'invoke') lastRequest = event.at;
    if (faults.has(event.kind)) lastFault = event.at;
  }
  return cut.size === 0 && lastFault <= now - recoveryTimeMs && lastRequest <= now - responseTimeoutMs;
}

const faults: ReadonlySet<TraceEvent['kind']> = new Set([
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
