import { expect, it } from 'vitest';
import { createWireParser } from './wire-protocols.ts';

/** Encodes a PostgreSQL message. */
function message(type: string, ...fields: string[]): Buffer {
  const packet = Buffer.from(`${type}....${fields.map((field) => `${field}\0`).join('')}`);
  packet.writeUInt32BE(packet.length - 1, 1);
  return packet;
}

/** Returns a function that parses chunks of one connection, and returns their statements. */
function connection(handshake?: Buffer) {
  const parser = createWireParser();
  if (handshake) parser.push(handshake);
  return (...chunks: Buffer[]) =>
    chunks.flatMap((chunk) => parser.push(chunk)).flatMap(({ statement }) => statement ?? []);
}

const postgres = () => connection(Buffer.from([0, 0, 0, 9, 0, 3, 0, 0, 0]));
const labels = (statements: readonly { label: string }[]) => statements.map(({ label }) => label);
const execute = (name: string) => Buffer.concat([message('B', '', name, 'values'), message('E', '')]);
const bytewise = (bytes: Buffer) => [...bytes].map((byte) => Buffer.of(byte));

it('parses a simple query of any length', () => {
  const texts = Array.from({ length: 500 }, (_, spaces) => `UPDATE a ${' '.repeat(spaces)}SET b = 1`);
  const parsed = texts.flatMap((text) => labels(postgres()(message('Q', text))));
  expect(parsed).toEqual(texts.map(() => '“UPDATE a SET b = 1”'));
});

it('resolves a prepared statement by its name', () => {
  const parse = postgres();
  expect(
    parse(message('P', 's1', 'INSERT INTO entries VALUES ($1)'), message('D', 'Ss1'), message('S')),
  ).toEqual([]);
  const run = Buffer.concat([execute('s1'), message('S')]);
  expect(labels(parse(run))).toEqual(['“INSERT INTO entries VALUES ($1)”']);
  expect(labels(postgres()(run))).toEqual([`${run.length} bytes`]);
});

it('splits a pipeline into statements, however it is chunked', () => {
  const pipeline = Buffer.concat([
    ...[message('P', '', 'INSERT INTO a'), execute(''), message('S')],
    ...[
      message('P', '', 'INSERT INTO b'),
      execute(''),
      message('P', '', 'INSERT INTO c'),
      execute(''),
      message('S'),
    ],
  ]);
  for (const chunks of [[pipeline], bytewise(pipeline)])
    expect(labels(postgres()(...chunks))).toEqual(['“INSERT INTO a”', '“INSERT INTO b”', '“INSERT INTO c”']);
});

it('labels a commit with its last write, because a payment can have several', () => {
  const texts = ['BEGIN', 'INSERT INTO entries', 'SELECT 1', 'COMMIT', 'BEGIN', 'SELECT 1', 'COMMIT'];
  const [, , , first, , , second] = labels(postgres()(...texts.map((text) => message('Q', text))));
  expect(first).toBe('“COMMIT” of “INSERT INTO entries”');
  expect(second).toBe('“COMMIT”');
});

it.each([
  ['*3\r\n$3\r\nSET\r\n$5\r\nkey:1\r\n$2\r\nNX\r\n', '“SET key:1 NX”'],
  ['POST /send HTTP/1.1\r\nhost: bank', '“POST /send”'],
  ['\u0000\u0001', '2 bytes'],
])('parses other protocols: %j', (packet, label) => {
  expect(labels(connection()(Buffer.from(packet)))).toEqual([label]);
});

it('splits a Redis pipeline, and leaves out the password', () => {
  const parse = connection(Buffer.from('*2\r\n$4\r\nAUTH\r\n'));
  const rest = Buffer.from(
    '$6\r\nsecret\r\n*1\r\n$5\r\nMULTI\r\n*2\r\n$4\r\nINCR\r\n$1\r\na\r\n*1\r\n$4\r\nEXEC\r\n',
  );
  expect(labels(parse(...bytewise(rest)))).toEqual(['“MULTI”', '“INCR a”', '“EXEC”']);
});

it('gives a statement the same fingerprint in every payment', () => {
  const parse = (text: string) => postgres()(message('Q', text))[0]!;
  const first = parse(`INSERT INTO keys VALUES ('k3x9a-7-p1', 201)`);
  expect(first.label).toBe("“INSERT INTO keys VALUES ('…', 201)”");
  expect(parse(`INSERT INTO keys VALUES ('k3x9a-12-p2', 17)`).fingerprint).toBe(first.fingerprint);
  expect(parse('COMMIT').fingerprint).not.toBe(parse('BEGIN').fingerprint);
});
