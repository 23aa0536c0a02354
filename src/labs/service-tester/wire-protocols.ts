/**
 * Incremental wire protocol parsers. They split what a service sends to a dependency into statements, however TCP
 * has chunked it, and compute a query fingerprint for each, as `pg_stat_statements` does.
 *
 * Sources: PostgreSQL manual, "Frontend/Backend Protocol"; Redis, "Serialization protocol specification".
 */

export type WireProtocol = 'postgres' | 'redis' | 'http' | 'unknown';

/** One SQL statement, Redis command or HTTP request. In an unknown protocol, one TCP chunk. */
export interface WireStatement {
  /** For reports, such as `“COMMIT” of “INSERT INTO payments”`, or `12 bytes` if there's no readable text. */
  readonly label: string;
  /** The statement without its values, so that it's the same in every payment. */
  readonly fingerprint: string;
  /** Only the operation, such as `INSERT INTO payments` or `SET`. It's stable even if values have an unusual form. */
  readonly operation: string;
  /** The raw bytes of the statement and of its transaction so far, as Latin-1, to search for a payment's IDs. */
  readonly payload: string;
  /** Whether a transaction is still open after it. */
  readonly inTransaction: boolean;
}

/** Bytes to forward as a unit. Handshakes and `PREPARE` steps have no statement: they depend on the connection's age. */
export interface WireFrame {
  readonly bytes: Buffer;
  readonly statement?: WireStatement;
}

export interface WireParser {
  /** Detected from the first bytes of the connection. */
  readonly protocol: WireProtocol;
  /** Returns the frames that this chunk completes, and buffers the rest. */
  push(chunk: Buffer): readonly WireFrame[];
}

/** The length of the next frame in bytes, and its text if it's a statement. Undefined if it's incomplete. */
type Split = { readonly length: number; readonly text?: string } | undefined;

const verbs =
  /\b(begin|start transaction|commit\w*|rollback|insert|update|delete|select|merge|call|find\w*|aggregate)\b[^\0]{0,200}/i;
const requestLine = /^([A-Z]+ \S+) HTTP\/1/;
const writes = /^(insert|update|delete|merge|call|with)\b/i;
const begins = /^(begin|start transaction|multi)\b/i;
const ends = /(^|;\s*)(commit\w*|end|rollback(?! to)|abort|exec|discard)\b[^;]*;?$/i;
/** The IDs that the tester generates. */
const generatedIds = /\b[0-9a-z]{5}-\d+(-p\d)?\b/g;
const maxPayload = 100_000;

/** Creates a parser for the client's side of one connection. */
export function createWireParser(): WireParser {
  let protocol: WireProtocol | undefined;
  let buffered: Buffer = Buffer.alloc(0);
  let previous: WireStatement | undefined;
  let lastWrite = '';
  const splitters: Record<WireProtocol, (bytes: Buffer) => Split> = {
    postgres: createPostgresSplitter(),
    redis: splitRedis,
    http: (bytes) => ({ length: bytes.length, text: requestLine.exec(bytes.toString('latin1'))?.[1] }),
    unknown: (bytes) => ({ length: bytes.length, text: verbs.exec(bytes.toString('latin1'))?.[0] ?? '' }),
  };

  function describe(raw: string, bytes: Buffer): WireStatement {
    const text = raw
      .replaceAll(/\/\*.*?\*\/|^\s*--.*?$/gms, '')
      .replaceAll(/\s+/g, ' ')
      .trim();
    const words = text.replaceAll(/'[^']*'?|[\w.-]*\d[\w.-]*/g, '?').split(' ');
    // A poller commits too. What came before on the connection tells the two apart.
    const committed = /^(commit\w*|end|exec|sync)\b/i.test(text) ? previous : undefined;
    const inherited = (previous?.inTransaction ? previous : committed)?.payload ?? '';
    const quoted = text ? `“${text.slice(0, 100).replaceAll(generatedIds, '…')}”` : `${bytes.length} bytes`;
    const label = committed && lastWrite ? `${quoted} of ${lastWrite}` : quoted;
    if (begins.test(text) || ends.test(text)) lastWrite = '';
    if (writes.test(text)) lastWrite = quoted;
    const fingerprint = text ? words.slice(0, protocol === 'redis' ? 2 : undefined).join(' ') : quoted;
    return (previous = {
      label,
      fingerprint: committed ? `${fingerprint} of ${committed.fingerprint.slice(0, 500)}` : fingerprint,
      operation: words.slice(0, protocol === 'postgres' ? 3 : 1).join(' '),
      // An HTTP body arrives with the request line only some of the time, so its IDs aren't reliable.
      payload: protocol === 'http' ? '' : (inherited + bytes.toString('latin1')).slice(0, maxPayload),
      inTransaction: !ends.test(text) && (begins.test(text) || previous?.inTransaction === true),
    });
  }

  return {
    get protocol() {
      return protocol ?? 'unknown';
    },
    push(chunk) {
      buffered = Buffer.concat([buffered, chunk]);
      protocol ??= detectProtocol(buffered);
      const frames: WireFrame[] = [];
      while (buffered.length > 0) {
        const split = splitters[protocol](buffered);
        if (!split) break;
        const bytes = buffered.subarray(0, split.length);
        buffered = buffered.subarray(split.length);
        frames.push(split.text === undefined ? { bytes } : { bytes, statement: describe(split.text, bytes) });
      }
      return frames;
    },
  };
}

/** Whether the bytes begin with a StartupMessage of PostgreSQL's protocol 3.x. */
export const isPostgresStartup = (bytes: Buffer): boolean =>
  bytes.length > 8 && bytes.readUInt16BE(0) === 0 && bytes.readUInt16BE(4) === 3 && bytes[6] === 0;

function detectProtocol(bytes: Buffer): WireProtocol {
  if (isPostgresStartup(bytes)) return 'postgres';
  const text = bytes.toString('latin1');
  if (/^\*\d+\r\n/.test(text)) return 'redis';
  return requestLine.test(text) ? 'http' : 'unknown';
}

/**
 * A message is a type byte, a length and a body. A frame is a simple Query, or the messages of one Execute together
 * with the Sync that commits it. A pipeline therefore becomes one frame per statement.
 */
function createPostgresSplitter(): (bytes: Buffer) => Split {
  const prepared = new Map<string, string>();
  let hasStarted = false;
  let awaitsSync = false;
  return (bytes) => {
    if (!hasStarted) {
      hasStarted = bytes.length >= bytes.readUInt32BE(0);
      return hasStarted ? { length: bytes.readUInt32BE(0) } : undefined;
    }
    let bound = '';
    let text: string | undefined;
    for (let offset = 0; offset + 5 <= bytes.length;) {
      const type = String.fromCharCode(bytes[offset]!);
      const end = offset + 1 + bytes.readUInt32BE(offset + 1);
      if (text !== undefined && 'PBEQ'.includes(type)) return { length: offset, text };
      if (end > bytes.length) return undefined;
      const [first = '', second = ''] = bytes.toString('utf8', offset + 5, end).split('\0', 2);
      if (type === 'Q') return { length: end, text: first };
      if (type === 'P') prepared.set(first, second);
      if (type === 'B') bound = prepared.get(second) ?? '';
      if (type === 'E') text = bound;
      // A client expects no reply to these until it has sent Sync or Flush, so they can wait in the buffer.
      if (!'PBDEC'.includes(type)) {
        // A Sync that follows on its own commits the implicit transaction.
        if (type === 'S' && awaitsSync) text ??= 'Sync';
        awaitsSync = type !== 'S' && (awaitsSync || text !== undefined);
        return { length: end, text };
      }
      offset = end;
    }
    return undefined;
  };
}

/** A command is an array of length-prefixed strings. */
function splitRedis(bytes: Buffer): Split {
  const text = bytes.toString('latin1');
  let offset = text.indexOf('\r\n') + 2;
  if (offset < 2) return undefined;
  if (text[0] !== '*') return { length: offset, text: text.slice(0, offset) };
  const words: string[] = [];
  for (let count = parseInt(text.slice(1, offset)); count > 0; count--) {
    const start = text.indexOf('\r\n', offset) + 2;
    if (start < 2) return undefined;
    offset = start + (parseInt(text.slice(offset + 1, start)) || 0) + 2;
    if (offset > text.length) return undefined;
    words.push(text.slice(start, offset - 2));
  }
  // The handshake can contain a password.
  return { length: offset, text: /^(auth|hello)$/i.test(words[0] ?? '') ? undefined : words.join(' ') };
}
