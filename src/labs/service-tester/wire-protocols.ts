const verbs =
  /\b(begin|start transaction|commit|rollback|insert|update|delete|select|merge|call|post|put|patch|get|find\w*|aggregate)\b[^\0]{0,90}/i;
const writes = /^(insert|update|delete|merge|call|with)\b/i;

/** The ids of the lab differ in each payment. Without them, the same statement can be found again in the next one. */
const ids = /\b[0-9a-z]{5}-\d+(-p\d)?\b/g;

/** Reads what the service sends over one connection, and puts each packet into a few words. It knows PostgreSQL and Redis. */
export function openReader(): (packet: Buffer) => string {
  /** The statements that PostgreSQL knows by a name. */
  const prepared = new Map<string, string>();
  let written = '';
  return (packet) => {
    const text = (textOfPostgres(packet, prepared) ?? textOfRedis(packet))?.slice(0, 100);
    const statement = (text ?? verbs.exec(packet.toString('latin1'))?.[0])
      ?.replaceAll(ids, '…')
      .replaceAll(/\s+/g, ' ')
      .replace(/ HTTP\/1.*/, '')
      .trim();
    if (!statement) return `${packet.length} bytes`;
    const words = `“${statement}”`;
    // A payment may have several commits. What was written before says which one it is.
    if (/^commit/i.test(statement) && written) return `${words} of ${written}`;
    if (/^(begin|start)/i.test(statement)) written = '';
    if (writes.test(statement)) written = words;
    return words;
  };
}

/** Each message is a letter, its length without the letter, and its content. A long one goes on in the next packet. */
function textOfPostgres(packet: Buffer, prepared: Map<string, string>): string | undefined {
  if (packet.length > 8 && packet.readUInt32BE(4) === 0x30000) return 'connect';
  let found: string | undefined;
  for (let at = 0; at + 5 <= packet.length;) {
    const kind = String.fromCharCode(packet[at]!);
    const length = packet.readUInt32BE(at + 1);
    if (!'QPBDESCHXFcdf'.includes(kind) || length < 4 || length > 1e8) return undefined;
    const [first = '', second = ''] = packet.toString('utf8', at + 5, at + 1 + length).split('\0');
    if (kind === 'P') prepared.set(first, second);
    if (kind === 'Q') found ??= first;
    if (kind === 'B') found ??= prepared.get(second);
    at += 1 + length;
  }
  return found;
}

/** An array of words, each after its length. */
const textOfRedis = (packet: Buffer): string | undefined =>
  packet[0] === 0x2a
    ? packet
        .toString('utf8')
        .replace(/^\*\d+\r\n/, '')
        .replaceAll(/\$\d+\r\n/g, '')
        .replaceAll('\r\n', ' ')
    : undefined;

/** Whether two payments have sent the same statement, with other values. */
export const areAlike = (one: string, other: string): boolean => kindOf(one) === kindOf(other);
const kindOf = (statement: string): string => statement.replaceAll(/'[^']*'?|[\d.…]+/g, '').slice(0, 40);
