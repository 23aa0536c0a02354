import type { ShopReply, ShopRequest } from '../../systems/shop/protocol.ts';
import type { NodeId, Time, Trace } from '../../sim/index.ts';

/** A request by a client of the story, and the answer. */
export interface Asked {
  readonly client: string;
  readonly request: ShopRequest;
  readonly to: NodeId;
  readonly at: Time;
  /** How often the client sent it in total: without an answer, it asks again. */
  readonly times: number;
  /** Null until an answer arrives. */
  readonly heard: { readonly at: Time; readonly reply: ShopReply } | null;
}

/** All requests up to an event, in the order in which they were made; for null, those of the whole run. */
export function askedBy({ events }: Trace, event: number | null): readonly Asked[] {
  const asked = new Map<string, Asked>();
  for (const each of event === null ? events : events.slice(0, event + 1)) {
    if (each.kind !== 'invoke' && each.kind !== 'retry' && each.kind !== 'return') continue;
    const { at, node: client, request: number } = each;
    const key = `${client} ${number}`;
    const before = asked.get(key);
    if (each.kind === 'invoke') {
      const request = each.command as ShopRequest;
      asked.set(key, { client, request, to: each.to, at, times: 1, heard: null });
    } else if (before && each.kind === 'retry') {
      asked.set(key, { ...before, times: before.times + 1 });
    } else if (before && each.kind === 'return') {
      asked.set(key, { ...before, heard: { at, reply: each.reply as ShopReply } });
    }
  }
  return [...asked.values()];
}
