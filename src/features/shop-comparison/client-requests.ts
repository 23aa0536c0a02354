import type { ShopReply, ShopRequest } from '../../systems/shop/protocol.ts';
import type { NodeId, Time, Trace } from '../../sim/index.ts';

/** A client's request in the workload, with its response. */
export interface ShopClientRequest {
  readonly client: string;
  readonly request: ShopRequest;
  readonly to: NodeId;
  readonly at: Time;
  /** How many times the client sent it, including retries. */
  readonly attempts: number;
  /** Null until the response arrives. */
  readonly response: { readonly at: Time; readonly reply: ShopReply } | null;
}

/** The requests up to and including an event, in the order they were made. */
export function clientRequestsUpToEvent({ events }: Trace, event: number): readonly ShopClientRequest[] {
  const requests = new Map<string, ShopClientRequest>();
  for (const each of events.slice(0, event + 1)) {
    if (each.kind !== 'invoke' && each.kind !== 'retry' && each.kind !== 'return') continue;
    const { at, node: client, request: number } = each;
    const key = `${client} ${number}`;
    const before = requests.get(key);
    if (each.kind === 'invoke') {
      const request = each.command as ShopRequest;
      requests.set(key, { client, request, to: each.to, at, attempts: 1, response: null });
    } else if (before && each.kind === 'retry') {
      requests.set(key, { ...before, attempts: before.attempts + 1 });
    } else if (before && each.kind === 'return') {
      requests.set(key, { ...before, response: { at, reply: each.reply as ShopReply } });
    }
  }
  return [...requests.values()];
}
