import * as v from 'valibot';
import { uncompressedPrefix } from '../../systems/raft/lab-link.ts';

/**
 * Stores a value in the hash of a link: `1.` and its deflated JSON (zlib, whose checksum detects a damaged link), in
 * base64url. No server sees a hash, and nothing here runs its content.
 */
const version = '1.';

/** Maximum characters in a hash. Mail programs and chats cut longer links. */
const MAX_HASH = 16_000;
/** Maximum characters in the text. A small hash can contain a large text. */
const MAX_TEXT = 200_000;

/** How to name and check the content of a link. */
export interface HashFormat<T = unknown> {
  /** The beginning of the hash: `#code=`. */
  readonly name: string;
  /** `code`, as in “The code in this link was not opened”. */
  readonly noun: string;
  readonly schema: v.GenericSchema<unknown, T>;
  /** What to do instead when it is too long. */
  readonly instead?: string;
}

/** @throws Error with a sentence as its message, when the value is too long for a link */
export async function writeHash<T>(value: T, format: HashFormat<T>): Promise<string> {
  const text = JSON.stringify(value);
  if (text.length > MAX_TEXT) throw tooLong(text.length, format.noun, MAX_TEXT, format);
  const hash = format.name + version + toBase64Url(await deflate(text, format));
  if (hash.length > MAX_HASH) throw tooLong(hash.length, 'link', MAX_HASH, format);
  return hash;
}

const tooLong = (length: number, what: string, most: number, { noun, instead }: HashFormat) =>
  new Error(
    `This ${noun} is too long for a link: the ${what} has ${count(length)} characters, and the limit is ${count(most)}.${instead ? ` ${instead}` : ''}`,
  );

const count = (number: number) => number.toLocaleString('en');

/**
 * @throws Error with a sentence as its message, when the link is malformed, cut short, damaged, too long, or of
 * another version
 */
export async function readHash<T>(hash: string, format: HashFormat<T>): Promise<T> {
  const value = parse(await textOf(hash, format));
  if (!v.is(format.schema, value)) throw damaged(format);
  return value as T;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

async function textOf(hash: string, format: HashFormat): Promise<string> {
  if (hash.length > MAX_HASH)
    throw notOpened(format, `the link is longer than ${count(MAX_HASH)} characters.`);
  const body = hash.slice(format.name.length);
  if (body.startsWith(uncompressedPrefix)) return decode(body.slice(uncompressedPrefix.length));
  if (!body.startsWith(version))
    throw /^\d+\./.test(body)
      ? notOpened(format, 'it was created by a newer version of the course. Reload the page and try again.')
      : damaged(format);
  return inflate(fromBase64Url(body.slice(version.length), format), format);
}

export const notOpened = ({ noun }: HashFormat, why: string) =>
  new Error(`The ${noun} in this link was not opened: ${why}`);

const damaged = (format: HashFormat) =>
  notOpened(format, 'the link is damaged or incomplete. Make sure that you copied all of it.');

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return '';
  }
}

const tooOld = ({ noun }: HashFormat) =>
  new Error(`This browser doesn’t support links that contain a ${noun}. Update it and try again.`);

async function deflate(text: string, format: HashFormat): Promise<Uint8Array> {
  if (typeof CompressionStream === 'undefined') throw tooOld(format);
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** Reads piece by piece, so that a few bytes which unpack to gigabytes are refused after the first pieces. */
async function inflate(bytes: Uint8Array<ArrayBuffer>, format: HashFormat): Promise<string> {
  if (typeof DecompressionStream === 'undefined') throw tooOld(format);
  const pieces = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).getReader();
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let text = '';
  try {
    for (let piece = await pieces.read(); !piece.done; piece = await pieces.read()) {
      text += decoder.decode(piece.value, { stream: true });
      if (text.length > MAX_TEXT) break;
    }
    text += text.length > MAX_TEXT ? '' : decoder.decode();
  } catch {
    throw damaged(format);
  }
  if (text.length > MAX_TEXT) {
    void pieces.cancel();
    throw notOpened(format, `it is longer than ${count(MAX_TEXT)} characters.`);
  }
  return text;
}

function toBase64Url(bytes: Uint8Array): string {
  let binary = '';
  for (const byte of bytes) binary += String.fromCharCode(byte);
  return btoa(binary).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

function fromBase64Url(text: string, format: HashFormat): Uint8Array<ArrayBuffer> {
  if (!/^[\w-]+$/.test(text)) throw damaged(format);
  try {
    return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (char) =>
      char.charCodeAt(0),
    );
  } catch {
    throw damaged(format);
  }
}
