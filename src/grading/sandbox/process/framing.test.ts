import { describe, expect, it } from 'vitest';
import { frameOf, NoFrame, readFrames } from './framing.ts';

describe('frames', () => {
  const values = [{ kind: 'vote', to: 'n1' }, 'ü', [], 'x'.repeat(300)];
  const bytes = Buffer.concat(values.map(frameOf));

  it('arrive whole, wherever the network cuts them', () => {
    for (let size = 1; size <= bytes.length; size++) {
      const read: unknown[] = [];
      const take = readFrames((value) => read.push(value));
      for (let at = 0; at < bytes.length; at += size) take(bytes.subarray(at, at + size));
      expect(read).toEqual(values);
    }
  });

  it('do not arrive if they were cut off', () => {
    const read: unknown[] = [];
    readFrames((value) => read.push(value))(bytes.subarray(0, bytes.length - 1));
    expect(read).toEqual(values.slice(0, -1));
  });

  it('are not what a browser sends', () => {
    const take = readFrames(() => {});
    expect(() => take(Buffer.from('POST / HTTP/1.1\r\n'))).toThrow(NoFrame);
    expect(() => take(Buffer.from([0, 0, 0, 1, 65]))).toThrow(NoFrame);
  });
});
