import { describe, expect, it } from 'vitest';
import { encodeFrame, InvalidFrameError, createFrameReader } from './framing.ts';

describe('frames', () => {
  const values = [{ kind: 'vote', to: 'n1' }, 'ü', [], 'x'.repeat(300)];
  const bytes = Buffer.concat(values.map(encodeFrame));

  it('are reassembled, however the stream is split', () => {
    for (let size = 1; size <= bytes.length; size++) {
      const read: unknown[] = [];
      const take = createFrameReader((value) => read.push(value));
      for (let at = 0; at < bytes.length; at += size) take(bytes.subarray(at, at + size));
      expect(read).toEqual(values);
    }
  });

  it('aren’t delivered if they’re truncated', () => {
    const read: unknown[] = [];
    createFrameReader((value) => read.push(value))(bytes.subarray(0, bytes.length - 1));
    expect(read).toEqual(values.slice(0, -1));
  });

  it('can’t be confused with an HTTP request or other bytes', () => {
    const take = createFrameReader(() => {});
    expect(() => take(Buffer.from('POST / HTTP/1.1\r\n'))).toThrow(InvalidFrameError);
    expect(() => take(Buffer.from([0, 0, 0, 1, 65]))).toThrow(InvalidFrameError);
  });
});
