import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import { describeIntervention } from '../scenario/describe-intervention.ts';
import { messagesOf } from './messages.ts';
import type { LossReason, Trace, TraceEvent } from './trace.ts';

/** Formats a trace, one event per line. Used for golden files, and as a diagram's text alternative. */
export function formatTrace(trace: Trace): string {
  const messages = messagesOf(trace);
  const format = (event: TraceEvent) =>
    formatEvent(event, (id) => messageLabel(id, messages.get(id)?.message));
  const width = Math.max(5, `${trace.events.at(-1)?.at ?? 0}ms`.length);
  const lines = trace.events.map((event) => `${`${event.at}ms`.padStart(width)}  ${format(event)}`);
  if (trace.omitted > 0) lines.push(`and ${trace.omitted} more events, which were not recorded`);
  return lines.map((line) => `${line}\n`).join('');
}

/**
 * Describes one event in a sentence.
 *
 * @param labelMessage returns the label of a message, given its ID
 */
export function formatEvent(event: TraceEvent, labelMessage: (id: number) => string): string {
  switch (event.kind) {
    case 'start':
      return Object.keys(event.disk).length === 0
        ? `${event.node} starts`
        : `${event.node} starts and reads from disk: ${formatValueCompactly(event.disk)}`;
    case 'deliver':
      return `${event.node} receives ${labelMessage(event.id)} from ${event.from}`;
    case 'timer':
      return `${event.node}’s ${event.timer} timer fires`;
    case 'send':
      return `${event.node} sends ${labelMessage(event.id)} to ${event.to}`;
    case 'write': {
      const where = event.append ? `appends to ${event.key}` : `writes ${event.key}`;
      return `${event.node} ${where}: ${formatValueCompactly(event.value)}${event.synced ? '' : ' (not synced)'}`;
    }
    case 'sync':
      return `${event.node} syncs its disk`;
    case 'syncing':
      return `${event.node} waits for its disk until ${event.until}ms`;
    case 'synced':
      return `${event.node} has synced its disk`;
    case 'apply':
      return `${event.node} applies entry ${event.position}: ${formatValueCompactly(event.command)}`;
    case 'set-timer':
      return `${event.node} sets its ${event.timer} timer for ${event.due}ms`;
    case 'cancel-timer':
      return `${event.node} cancels its ${event.timer} timer`;
    case 'note':
      return `${event.node}: ${event.text}`;
    case 'lose':
      return `${labelMessage(event.id)} from ${event.node} to ${event.to} ${describeLoss(event.reason, event.to)}`;
    case 'duplicate':
      return `the network duplicates ${labelMessage(event.id)} from ${event.node} to ${event.to}; the duplicate arrives ${event.after}ms later`;
    case 'delay':
      return `the network delays ${labelMessage(event.id)} from ${event.node} to ${event.to} by ${event.by}ms`;
    case 'invoke':
      return `${event.node} requests “${formatValueCompactly(event.command)}” (request ${event.request})`;
    case 'return':
      return `${event.node} receives the response to request ${event.request}: ${formatValueCompactly(event.reply)}`;
    case 'retry':
      return `${event.node} retries request ${event.request}, sending it to ${event.to}`;
    case 'crash': {
      const where = event.effects ? ` after ${event.effects.done} of ${event.effects.total} effects` : '';
      const lost =
        event.lost.length > 0
          ? `, and loses its unsynced writes to ${[...new Set(event.lost)].join(', ')}`
          : '';
      return `${event.node} crashes${where}${lost}`;
    }
    case 'stop':
      return `${event.node} is stopped`;
    case 'pause':
      return `${event.node} pauses`;
    case 'resume':
      return `${event.node} resumes`;
    case 'cut':
      return `the link from ${event.node} to ${event.to} is cut`;
    case 'heal':
      return `the link from ${event.node} to ${event.to} is healed`;
    case 'settings':
      return describeIntervention(event.change);
    case 'error':
      return `the run ends: ${event.message}`;
  }
}

/** `#3 “ack number=1”` */
const messageLabel = (id: number, message: unknown): string =>
  message === undefined ? `#${id}` : `#${id} “${formatValueCompactly(message)}”`;

function describeLoss(reason: LossReason, to: string): string {
  switch (reason) {
    case 'loss':
      return 'is lost';
    case 'cut':
      return 'is lost: the link is cut';
    case 'down':
      return `is lost: ${to} is down`;
  }
}
