import * as v from 'valibot';
import { toBase64Url } from '../../lib/text/base64-url.ts';
import { uncompressedLinkPrefix } from '../../systems/raft/lab-link.ts';

/**
 * Stores a value in the hash of a link: `1.` and its deflated JSON (zlib, whose checksum detects a damaged link), in
 * base64url. No server sees a hash, and nothing here runs its content.
 */
const version = '1.';

/** The maximum length of a hash. Email and chat programs truncate longer links. */
const MAX_HASH = 16_000;
/** The maximum length of the decompressed text, as a guard against compression bombs. */
const MAX_TEXT = 200_000;

/** A kind of link: its prefix, its schema and the wording of its errors. */
export interface UrlHashFormat<T = unknown> {
  /** The beginning of the hash: `#lab=`. */
  readonly name: string;
  /** `code`, as in “The code in this link was not opened”. */
  readonly noun: string;
  readonly schema: v.GenericSchema<unknown, T>;
  /** What to do instead when it is too long. */
  readonly alternative?: string;
}

/**
 * Encodes a value as a URL hash.
 *
 * @throws Error with a message for the learner if it's too long for a link
 */
export async function encodeUrlHash<T>(value: T, format: UrlHashFormat<T>): Promise<string> {
  const text = JSON.stringify(value);
  if (text.length > MAX_TEXT) throw tooLong(text.length, format.noun, MAX_TEXT, format);
  const hash = format.name + version + toBase64Url(await deflate(text, format));
  if (hash.length > MAX_HASH) throw tooLong(hash.length, 'link', MAX_HASH, format);
  return hash;
}

const tooLong = (length: number, what: string, limit: number, { noun, alternative }: UrlHashFormat) =>
  new Error(
    `This ${noun} is too long for a link: the ${what} has ${count(length)} characters, and the limit is ${count(limit)}.${alternative ? ` ${alternative}` : ''}`,
  );

const count = (number: number) => number.toLocaleString('en');

/**
 * Decodes and validates a URL hash.
 *
 * @throws Error with a message for the learner if the link is malformed, truncated, too long or from another
 * version
 */
export async function decodeUrlHash<T>(hash: string, format: UrlHashFormat<T>): Promise<T> {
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

async function textOf(hash: string, format: UrlHashFormat): Promise<string> {
  if (hash.length > MAX_HASH)
    throw unopenedLinkError(format, `the link is longer than ${count(MAX_HASH)} characters.`);
  const body = hash.slice(format.name.length);
  if (body.startsWith(uncompressedLinkPrefix)) return decode(body.slice(uncompressedLinkPrefix.length));
  if (!body.startsWith(version))
    throw /^\d+\./.test(body)
      ? unopenedLinkError(
          format,
          'it was created by a newer version of the course. Reload the page and try again.',
        )
      : damaged(format);
  return inflate(fromBase64Url(body.slice(version.length), format), format);
}

const unopenedLinkError = ({ noun }: UrlHashFormat, reason: string) =>
  new Error(`The ${noun} in this link was not opened: ${reason}`);

const damaged = (format: UrlHashFormat) =>
  unopenedLinkError(format, 'the link is damaged or incomplete. Make sure that you copied all of it.');

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return '';
  }
}

const tooOld = ({ noun }: UrlHashFormat) =>
  new Error(`This browser doesn’t support links that contain a ${noun}. Update it and try again.`);

async function deflate(text: string, format: UrlHashFormat): Promise<Uint8Array> {
  if (typeof CompressionStream === 'undefined') throw tooOld(format);
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'));
  return new Uint8Array(await new Response(stream).arrayBuffer());
}

/** Decompresses in chunks, so that a compression bomb is rejected early. */
async function inflate(bytes: Uint8Array<ArrayBuffer>, format: UrlHashFormat): Promise<string> {
  if (typeof DecompressionStream === 'undefined') throw tooOld(format);
  const chunks = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).getReader();
  const decoder = new TextDecoder('utf-8', { fatal: true });
  let text = '';
  try {
    for (let chunk = await chunks.read(); !chunk.done; chunk = await chunks.read()) {
      text += decoder.decode(chunk.value, { stream: true });
      if (text.length > MAX_TEXT) break;
    }
    text += text.length > MAX_TEXT ? '' : decoder.decode();
  } catch {
    throw damaged(format);
  }
  if (text.length > MAX_TEXT) {
    void chunks.cancel();
    throw unopenedLinkError(format, `it is longer than ${count(MAX_TEXT)} characters.`);
  }
  return text;
}

function fromBase64Url(text: string, format: UrlHashFormat): Uint8Array<ArrayBuffer> {
  if (!/^[\w-]+$/.test(text)) throw damaged(format);
  try {
    return Uint8Array.from(atob(text.replaceAll('-', '+').replaceAll('_', '/')), (char) =>
      char.charCodeAt(0),
    );
  } catch {
    throw damaged(format);
  }
}
