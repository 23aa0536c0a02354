import { deserialize, serialize } from 'node:v8';

/** The longest value of a frame, in bytes. The first bytes of an HTTP request are a larger number. */
const longest = 256 * 1024 * 1024;

/** These bytes are no frame, so nothing that follows them can be read. */
export class NoFrame extends Error {}

/** A value after the number of its bytes. It may hold everything that can be cloned. */
export function frameOf(value: unknown): Buffer {
  const bytes = serialize(value);
  const length = Buffer.allocUnsafe(4);
  length.writeUInt32BE(bytes.length);
  return Buffer.concat([length, bytes]);
}

/**
 * Puts the frames of one stream together again, however they were cut. A frame whose end is missing is never handed on.
 *
 * @throws NoFrame if the bytes are something else
 */
export function readFrames(onValue: (value: unknown) => void): (bytes: Buffer) => void {
  let parts: Buffer[] = [];
  let size = 0;
  let needed = 4;
  return (bytes) => {
    parts.push(bytes);
    size += bytes.length;
    if (size < needed) return;
    let rest = parts.length === 1 ? bytes : Buffer.concat(parts);
    while (rest.length >= (needed = sizeOfFirst(rest))) {
      onValue(valueIn(rest.subarray(4, needed)));
      rest = rest.subarray(needed);
    }
    parts = [rest];
    size = rest.length;
  };
}

function sizeOfFirst(bytes: Buffer): number {
  if (bytes.length < 4) return 4;
  const length = bytes.readUInt32BE();
  if (length > longest) throw new NoFrame();
  return 4 + length;
}

function valueIn(bytes: Buffer): unknown {
  try {
    return deserialize(bytes);
  } catch {
    throw new NoFrame();
  }
}
