import { expect, it } from 'vitest';
import { areAlike, openReader } from './wire-protocols.ts';

/** A message of PostgreSQL. */
function message(kind: string, ...texts: string[]): Buffer {
  const packet = Buffer.concat([Buffer.from(`${kind}....`), Buffer.from(`${texts.join('\0')}\0`)]);
  packet.writeUInt32BE(packet.length - 1, 1);
  return packet;
}

it('reads the statement of a simple query, whatever its length', () => {
  const wrong = Array.from({ length: 500 }, (_, spaces) =>
    openReader()(message('Q', `UPDATE a${' '.repeat(spaces)}SET b = 1`)),
  ).filter((text) => !text.startsWith('“UPDATE a'));
  expect(wrong).toEqual([]);
});

it('knows a prepared statement by its name', () => {
  const read = openReader();
  const bind = message('B', '', 's1', 'values');
  read(Buffer.concat([message('P', 's1', 'INSERT INTO entries VALUES ($1)'), message('D', 'Ss1')]));
  expect(read(Buffer.concat([bind, message('E', '')]))).toBe('“INSERT INTO entries VALUES ($1)”');
  expect(openReader()(bind)).toBe(`${bind.length} bytes`);
});

it('says what a commit has written, because a payment may have several', () => {
  const read = openReader();
  const texts = ['BEGIN', 'INSERT INTO entries', 'SELECT 1', 'COMMIT', 'BEGIN', 'SELECT 1', 'COMMIT'];
  const [, , , first, , , second] = texts.map((text) => read(message('Q', text)));
  expect(first).toBe('“COMMIT” of “INSERT INTO entries”');
  expect(second).toBe('“COMMIT”');
});

it.each([
  ['*3\r\n$3\r\nSET\r\n$5\r\nkey:1\r\n$2\r\nNX\r\n', '“SET key:1 NX”'],
  ['POST /send HTTP/1.1\r\nhost: bank', '“POST /send”'],
  ['\u0000\u0001', '2 bytes'],
])('reads other protocols: %j', (packet, text) => {
  expect(openReader()(Buffer.from(packet))).toBe(text);
});

it('finds the same statement in the next payment', () => {
  const of = (id: string) => openReader()(message('Q', `INSERT INTO keys VALUES ('${id}', 201)`));
  expect(of('k3x9a-7-p1')).toBe("“INSERT INTO keys VALUES ('…', 201)”");
  expect(areAlike(of('k3x9a-7-p1'), of('k3x9a-12-p2').replace('201', '17'))).toBe(true);
  expect(areAlike('“COMMIT”', '“BEGIN”')).toBe(false);
});
