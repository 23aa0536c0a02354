import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import type { NodeId } from '../program.ts';
import type { Time } from '../time.ts';
import type { Trace } from '../trace/trace.ts';

/** A client operation: its command, invocation and response. */
export interface Operation<Command = unknown, Reply = unknown> {
  readonly client: NodeId;
  readonly command: Command;
  readonly invocation: HistoryTimestamp;
  /** Null for a pending operation, which may have taken effect, may still take effect, or may never do so. */
  readonly response: (HistoryTimestamp & { readonly reply: Reply }) | null;
  /** Where the command is in the log, if the run has a log that shows it. */
  readonly logIndex?: number;
}

export interface HistoryTimestamp {
  readonly at: Time;
  /** The position among all events, which also orders events of the same time. */
  readonly order: number;
}

export type History<Command = unknown, Reply = unknown> = readonly Operation<Command, Reply>[];

/** Extracts all client operations from a trace, in invocation order. */
export function historyOf<Command = unknown, Reply = unknown>({ events }: Trace): History<Command, Reply> {
  const operations: Operation<Command, Reply>[] = [];
  const open = new Map<string, number>();
  events.forEach((event, order) => {
    if (event.kind === 'invoke') {
      const operation = {
        client: event.node,
        command: event.command as Command,
        invocation: { at: event.at, order },
        response: null,
      };
      open.set(`${event.node} ${event.request}`, operations.push(operation) - 1);
    } else if (event.kind === 'return') {
      const index = open.get(`${event.node} ${event.request}`);
      if (index === undefined) return;
      const response = { at: event.at, order, reply: event.reply as Reply };
      operations[index] = { ...operations[index]!, response };
    }
  });
  return operations;
}

/** Formats an operation: `c1’s “put x 5” (10 to 36 ms)`. */
export function formatOperation({ client, command, invocation, response }: Operation): string {
  const span = response
    ? `${invocation.at} to ${response.at} ms`
    : `invoked at ${invocation.at} ms, no response`;
  return `${client}’s “${formatValueCompactly(command)}” (${span})`;
}
