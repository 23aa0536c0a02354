import type { Reply } from '../raft/index.ts';
import type { NodeId, Time, Trace, TraceEvent, World } from '../../sim/index.ts';
import type { Applied, BankViolation } from './audit.ts';
import { readLine } from './line.ts';
import { matter } from './format.ts';

interface Asked {
  readonly client: NodeId;
  readonly text: string;
  /** The number of the event at which the client asked. */
  readonly from: number;
  /** The number of the event at which it was told what the bank answers. */
  until: number;
  output: unknown;
  /** Whether it was told anything, even if only that a later request of the same client came first. */
  isTold: boolean;
}

/**
 * The customers must be answered as by a single bank that takes one line after another, in the order of the log. A line that was asked for after
 * another one was answered comes after it (linearizability).
 */
export function flawOfAnswers({ events }: Trace, applied: readonly Applied[]): BankViolation | undefined {
  const asked = askedIn(events);
  const raft = (sentence: string): BankViolation => ({ promise: 'raft', sentence });
  const known = new Set<Asked>();
  let latest: Asked | undefined;
  for (const { client, request, output } of applied) {
    const each = asked.get(`${client} ${request}`);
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
  for (const each of asked.values())
    if (each.until !== Infinity && !known.has(each))
      return raft(
        `${each.client} received “${String(each.output)}” for “${each.text}”, but according to the log it never took effect.`,
      );
  return undefined;
}

function askedIn(events: Trace['events']): ReadonlyMap<string, Asked> {
  const asked = new Map<string, Asked>();
  events.forEach((event, from) => {
    if (event.kind === 'invoke') {
      const { node: client, request, command } = event;
      const open = { client, text: String(command), from, until: Infinity, output: undefined, isTold: false };
      asked.set(`${client} ${request}`, open);
    }
    if (event.kind !== 'return') return;
    const reply = event.reply as Reply;
    const open = asked.get(`${event.node} ${event.request}`);
    if (!open) return;
    open.isTold = true;
    if (reply.kind === 'done') Object.assign(open, { until: from, output: reply.output });
  });
  return asked;
}

/** An order that nobody ever answered. */
export function flawOfSilence({ events }: Trace): BankViolation | undefined {
  const last = new Map<string, Asked>();
  for (const each of askedIn(events).values()) {
    const line = readLine(each.text);
    const key = line?.kind === 'order' ? line.order.id : each.text;
    // One answer is enough, whatever device gets it.
    if (each.isTold || !last.has(key)) last.set(key, each);
  }
  const silent = [...last.values()].find(({ isTold }) => !isTold);
  if (!silent) return undefined;
  const line = readLine(silent.text);
  const what = line?.kind === 'order' ? `order ${line.order.id}, ${matter(line.order)}` : `“${silent.text}”`;
  return {
    promise: 'answered',
    sentence: `${silent.client} never received a response to ${what}, although the faults stopped long before the run ended.`,
  };
}

/** How long ago the last fault must have been, and the last request, before a cluster must have answered everything. */
const calm: Time = 1_500;
const patience: Time = 500;

/** Whether all nodes are up, all links are whole, and nothing has happened for some time that a cluster has to recover from. */
export function isCalm({ events }: Trace, { nodes, status, now }: World): boolean {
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
  return cut.size === 0 && lastFault <= now - calm && lastRequest <= now - patience;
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
