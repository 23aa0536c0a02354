/**
 * Bytes that are read and written at offsets: the part of Agrona's `MutableDirectBuffer` that the course needs. Longs
 * are 64 bits wide and little-endian, as in Agrona. Here they are JavaScript numbers, so they must be integers from
 * -(2^53 - 1) to 2^53 - 1.
 */
export interface DirectBuffer {
  readonly capacity: number;
  getByte(index: number): number;
  getInt(index: number): number;
  getLong(index: number): number;
  getStringAscii(index: number): string;
}

export interface MutableDirectBuffer extends DirectBuffer {
  putByte(index: number, value: number): void;
  putInt(index: number, value: number): void;
  putLong(index: number, value: number): void;
  /** Writes the length as an int, and then a byte for each character. @returns the number of bytes written */
  putStringAscii(index: number, value: string): number;
}

/** A byte string in a message or on disk, encoded as two hexadecimal digits per byte. */
export type Bytes = string;

/** A buffer that grows as it is written to: Agrona's `ExpandableArrayBuffer`. */
export class ExpandableArrayBuffer implements MutableDirectBuffer {
  private view: DataView;

  constructor(initialCapacity = 128) {
    this.view = new DataView(new ArrayBuffer(initialCapacity));
  }

  get capacity(): number {
    return this.view.byteLength;
  }

  getByte(index: number): number {
    return this.viewForRead(index, 1).getInt8(index);
  }

  getInt(index: number): number {
    return this.viewForRead(index, 4).getInt32(index, true);
  }

  getLong(index: number): number {
    return Number(this.viewForRead(index, 8).getBigInt64(index, true));
  }

  getStringAscii(index: number): string {
    const length = this.getInt(index);
    const codes = Array.from({ length }, (_, i) => this.getByte(index + 4 + i));
    return String.fromCharCode(...codes);
  }

  putByte(index: number, value: number): void {
    this.viewForWrite(index, 1).setInt8(index, value);
  }

  putInt(index: number, value: number): void {
    this.viewForWrite(index, 4).setInt32(index, value, true);
  }

  putLong(index: number, value: number): void {
    if (!Number.isSafeInteger(value))
      throw new RangeError(`A long must be a whole number, but received ${value} at offset ${index}.`);
    this.viewForWrite(index, 8).setBigInt64(index, BigInt(value), true);
  }

  putStringAscii(index: number, value: string): number {
    const nonAscii = [...value].find((character) => character.charCodeAt(0) > 127);
    if (nonAscii !== undefined)
      throw new RangeError(`“${nonAscii}” in “${value}” is not an ASCII character.`);
    this.putInt(index, value.length);
    for (let i = 0; i < value.length; i++) this.putByte(index + 4 + i, value.charCodeAt(i));
    return 4 + value.length;
  }

  private viewForRead(index: number, length: number): DataView {
    if (index >= 0 && index + length <= this.view.byteLength) return this.view;
    throw new RangeError(
      `Can’t read ${length} bytes at offset ${index}: the buffer holds only ${this.view.byteLength}.`,
    );
  }

  private viewForWrite(index: number, length: number): DataView {
    if (index < 0) throw new RangeError(`Can’t write at offset ${index}.`);
    const needed = index + length;
    if (needed <= this.view.byteLength) return this.view;
    const larger = new Uint8Array(Math.max(needed, 2 * this.view.byteLength));
    larger.set(new Uint8Array(this.view.buffer));
    this.view = new DataView(larger.buffer);
    return this.view;
  }
}

/** Copies `length` bytes from `offset` into a hex string. */
export function bytesOf(buffer: DirectBuffer, offset: number, length: number): Bytes {
  let bytes = '';
  for (let i = offset; i < offset + length; i++)
    bytes += (buffer.getByte(i) & 0xff).toString(16).padStart(2, '0');
  return bytes;
}

/** The number of bytes in a hex string. */
export const byteLengthOf = (bytes: Bytes): number => bytes.length / 2;

/** A buffer that contains these bytes at `offset`. Services must not assume that a message begins at 0. */
export function bufferOf(bytes: Bytes, offset = 0): ExpandableArrayBuffer {
  const buffer = new ExpandableArrayBuffer(offset + byteLengthOf(bytes));
  for (let i = 0; i < byteLengthOf(bytes); i++)
    buffer.putByte(offset + i, Number.parseInt(bytes.slice(2 * i, 2 * i + 2), 16));
  return buffer;
}
