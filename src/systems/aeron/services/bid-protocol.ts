import type { ClientMessageCodec } from '../client.ts';
import { putLongs } from './longs.ts';

/** The people in the exercises' stories, by ID. */
export const customerNames = ['nobody', 'Ana', 'Ben', 'Cleo'];

export const nameOf = (id: number): string => customerNames[id] ?? `customer ${id}`;

/**
 * The protocol of the exercises with one auction. A request is `Ana 90`, and a response is `Ana at €90`. Both are
 * three longs: correlation ID, bidder ID and price.
 */
export const bidProtocol: ClientMessageCodec = {
  encode(text, correlationId, buffer) {
    const [name = '', price] = text.split(' ');
    return putLongs(buffer, [correlationId, customerNames.indexOf(name), Number(price)]);
  },
  decode: (buffer) => ({
    correlationId: buffer.getLong(0),
    text: `${nameOf(buffer.getLong(8))} at €${buffer.getLong(16)}`,
  }),
};
