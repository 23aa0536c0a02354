import type { Reply } from '../raft/index.ts';
import {
  historyOf,
  type Operation,
  type Time,
  type Trace,
  type TraceEvent,
  type World,
} from '../../sim/index.ts';
import type { AppliedCommand, BankViolation } from './differential-check.ts';
import { parseCommand } from './parse-command.ts';
import { describeRequest } from './describe-requests.ts';

type ClientCall = Operation<unknown, Reply>;

/**
 * Checks linearizability, with the log as the witness order: responses must match a single bank that applies
 * the commands in log order, and a command that was sent after another one completed must come after it.
 */
export function checkResponses(trace: Trace, applied: readonly AppliedCommand[]): BankViolation | undefined {
  const calls = historyOf<unknown, Reply>(trace);
  const raftViolation = (message: string): BankViolation => ({ property: 'raft', message });
  const appliedCalls = new Set<ClientCall>();
  let latest: ClientCall | undefined;
  for (const { client, request, output } of applied) {
    // Each client numbers its requests from 1.
    const call = calls.filter((each) => each.client === client)[request - 1];
    if (!call) continue;
    appliedCalls.add(call);
    const { command, invocation, response } = call;
    if (response?.reply.kind === 'done') {
      if (response.reply.output !== output)
        return raftViolation(
          `${client} received “${String(response.reply.output)}” for “${command}”. In log order, the expected response is “${output}”.`,
        );
      if (latest && response.order < latest.invocation.order)
        return raftViolation(
          `“${command}” completed before ${latest.client} sent “${latest.command}”, but comes after it in the log.`,
        );
    }
    if (!latest || invocation.order > latest.invocation.order) latest = call;
  }
  for (const call of calls)
    if (call.response?.reply.kind === 'done' && !appliedCalls.has(call))
      return raftViolation(
        `${call.client} received “${String(call.response.reply.output)}” for “${call.command}”, but according to the log it never took effect.`,
      );
  return undefined;
}

/** Checks liveness: every request must have received a response, even if it's a refusal. */
export function checkLiveness(trace: Trace): BankViolation | undefined {
  const callsByKey = new Map<string, ClientCall>();
  for (const call of historyOf<unknown, Reply>(trace)) {
    const parsed = parseCommand(String(call.command));
    const key = parsed?.kind === 'request' ? parsed.request.key : String(call.command);
    // One response is enough, whichever device receives it.
    if (call.response || !callsByKey.has(key)) callsByKey.set(key, call);
  }
  const pending = [...callsByKey.values()].find(({ response }) => !response);
  if (!pending) return undefined;
  const parsed = parseCommand(String(pending.command));
  const description =
    parsed?.kind === 'request'
      ? `request ${parsed.request.key}, ${describeRequest(parsed.request)}`
      : `“${pending.command}”`;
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
