import { bytesOf, type Bytes } from './buffer.ts';
import { deliverFragment } from './callbacks.ts';
import { maxPayloadLength } from './log.ts';
import { createPublication } from './publication.ts';
import type { ExclusivePublication, Image } from './service.ts';

/** The messages of a snapshot, as a service reads them. A long message arrives in several fragments. */
export function createSnapshotImage(messages: readonly Bytes[]): Image {
  const fragments = messages.flatMap(fragmentsOf);
  let next = 0;
  return {
    poll(handler, fragmentLimit) {
      const from = next;
      while (next < fragments.length && next - from < fragmentLimit) {
        const bytes = fragments[next]!;
        next += 1;
        deliverFragment(bytes, next, handler);
      }
      return next - from;
    },
    get isEndOfStream() {
      return next >= fragments.length;
    },
  };
}

/** Two hexadecimal digits are one byte. */
const fragmentsOf = (message: Bytes): readonly Bytes[] =>
  message.match(new RegExp(`.{1,${2 * maxPayloadLength}}`, 'g')) ?? [''];

/** A snapshot publication that collects the accepted messages in `messages`. */
export function createSnapshotPublication(
  messages: Bytes[],
  isBackPressured: () => boolean,
): ExclusivePublication {
  const publication = createPublication(isBackPressured);
  return {
    offer(buffer, offset, length) {
      const result = publication.claim(length);
      if (result > 0) messages.push(bytesOf(buffer, offset, length));
      return result;
    },
    get position() {
      return publication.position;
    },
  };
}
