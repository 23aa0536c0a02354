/** Length-prefixed framing of structured-clone values on a byte stream. */
import { deserialize, serialize } from 'node:v8';

/**
 * The maximum payload size. The first four bytes of an HTTP request decode to a larger number, so such a
 * request is rejected.
 */
const maxFrameBytes = 256 * 1024 * 1024;

/** The stream contains something other than a frame, so nothing after it can be read. */
export class InvalidFrameError extends Error {}

/** Encodes a value as a 4-byte big-endian length followed by its V8 serialization. */
export function encodeFrame(value: unknown): Buffer {
  const bytes = serialize(value);
  const length = Buffer.allocUnsafe(4);
  length.writeUInt32BE(bytes.length);
  return Buffer.concat([length, bytes]);
}

/**
 * Returns a function that accepts the chunks of a stream, and calls `onValue` for each complete frame.
 *
 * @throws InvalidFrameError from the returned function, if the bytes aren't a frame
 */
export function createFrameReader(onValue: (value: unknown) => void): (bytes: Buffer) => void {
  let chunks: Buffer[] = [];
  let size = 0;
  let needed = 4;
  return (bytes) => {
    chunks.push(bytes);
    size += bytes.length;
    if (size < needed) return;
    let rest = chunks.length === 1 ? bytes : Buffer.concat(chunks);
    while (rest.length >= (needed = sizeOfFirst(rest))) {
      onValue(decodePayload(rest.subarray(4, needed)));
      rest = rest.subarray(needed);
    }
    chunks = [rest];
    size = rest.length;
  };
}

function sizeOfFirst(bytes: Buffer): number {
  if (bytes.length < 4) return 4;
  const length = bytes.readUInt32BE();
  if (length > maxFrameBytes) throw new InvalidFrameError();
  return 4 + length;
}

function decodePayload(bytes: Buffer): unknown {
  try {
    return deserialize(bytes);
  } catch {
    throw new InvalidFrameError();
  }
}
