import { effectsOf, type SystemDescription } from '../../sim/trace/description.ts';
import type { BusMessage } from '../events/bus/messages.ts';
import type { FulfillmentMessage } from './command-sourcing/rules.ts';
import type { CqrsMessage } from './cqrs/write-side.ts';
import type { ShopReply, ShopRequest } from './protocol.ts';
import { printRequest } from './request-syntax.ts';
import type { RowQuery, RowResponse } from './service-runtime.ts';

type ShopMessage = BusMessage | CqrsMessage | FulfillmentMessage | RowQuery | RowResponse;

/** The messages of all five architectures. Their states aren't drawn, because the comparison lists every store. */
export const shopDescription: SystemDescription<unknown, ShopMessage, ShopRequest, ShopReply> = {
  names: { bus: 'the bus' },
  request: printRequest,
  response(reply) {
    if (reply.kind === 'answer') return { text: reply.lines.join('; ') || 'nothing' };
    return { text: reply.kind === 'rejected' ? `rejected: ${reply.reason}` : 'done' };
  },
  message(message) {
    switch (message.kind) {
      case 'publish':
      case 'event':
        return { text: message.event.type };
      case 'facts':
        return {
          text: [...new Set(message.events.map(({ event }) => event.type))].join(', ') || 'position?',
        };
      case 'published':
      case 'acknowledge':
      case 'taken':
        return { text: 'ack', isReply: true };
      case 'follow':
        return { text: `subscribe after position ${message.after}` };
      case 'ask':
        return { text: `query ${message.about}` };
      case 'answer':
        return { text: `${message.row ? 'data of' : 'no'} ${message.about}`, isReply: true };
      case 'copy':
        return { text: 'all rows' };
      case 'ship-order':
        return { text: `ship order ${message.order}` };
      case 'send-invoice':
        return { text: `invoice order ${message.order}` };
      case 'note':
        return { text: `progress of order ${message.order}` };
      case 'report':
        return { text: `order ${message.command.order} done`, isReply: true };
    }
  },
  caption: (step, { name }) =>
    effectsOf(step, 'note').map(({ text }) => `${name}: ${text.replace(/\.$/, '')}.`),
  isRelevant: ({ before, after }) => before !== after,
};
