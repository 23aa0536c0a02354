import { describe, expect, it } from 'vitest';
import { bufferOf, bytesOf, ExpandableArrayBuffer } from './buffer.ts';

describe('a buffer', () => {
  it('returns what was written at an offset, and changes no other bytes', () => {
    const buffer = new ExpandableArrayBuffer();
    buffer.putLong(8, -2);
    buffer.putInt(16, 7);
    buffer.putByte(20, -1);
    expect(buffer.getLong(8)).toBe(-2);
    expect(buffer.getInt(16)).toBe(7);
    expect(buffer.getByte(20)).toBe(-1);
    expect([buffer.getLong(0), buffer.getByte(21)]).toEqual([0, 0]);
  });

  it('writes the lowest byte first, as Aeron does on little-endian machines', () => {
    const buffer = new ExpandableArrayBuffer();
    buffer.putInt(0, 0x01020304);
    expect(bytesOf(buffer, 0, 4)).toBe('04030201');
  });

  it('writes the length of a string, and then a byte for each character', () => {
    const buffer = new ExpandableArrayBuffer();
    expect(buffer.putStringAscii(2, 'bid')).toBe(7);
    expect(buffer.getStringAscii(2)).toBe('bid');
    expect(bytesOf(buffer, 2, 7)).toBe('03000000626964');
  });

  it('grows when a write needs more space, and keeps its contents', () => {
    const buffer = new ExpandableArrayBuffer(8);
    buffer.putLong(0, 5);
    buffer.putLong(1_000, 6);
    expect(buffer.capacity).toBeGreaterThanOrEqual(1_008);
    expect([buffer.getLong(0), buffer.getLong(1_000)]).toEqual([5, 6]);
  });

  it('can hold its bytes at an offset other than 0', () => {
    const bytes = bytesOf(bufferOf('ff00', 32), 32, 2);
    expect(bytes).toBe('ff00');
    expect(bufferOf('ff00', 32).getByte(32)).toBe(-1);
  });

  it('explains the error when a read goes past its end', () => {
    expect(() => bufferOf('00').getLong(0)).toThrow(
      'Can’t read 8 bytes at offset 0: the buffer holds only 1.',
    );
    expect(() => bufferOf('00').getByte(-1)).toThrow('Can’t read 1 bytes at offset -1');
    expect(() => new ExpandableArrayBuffer().putByte(-1, 0)).toThrow('Can’t write at offset -1.');
  });

  it('rejects numbers that are not safe integers, and text that is not ASCII', () => {
    const buffer = new ExpandableArrayBuffer();
    expect(() => buffer.putLong(0, 1.5)).toThrow(
      'A long must be a whole number, but received 1.5 at offset 0.',
    );
    expect(() => buffer.putLong(0, 2 ** 53)).toThrow(RangeError);
    expect(() => buffer.putStringAscii(0, 'für')).toThrow('“ü” in “für” is not an ASCII character.');
  });
});
