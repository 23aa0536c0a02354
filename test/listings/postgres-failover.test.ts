/** Lesson 7.8's Saturday: a primary waits for either of two standbys, and b misses three sales. */
import { afterEach, beforeEach, expect, it } from 'vitest';
import { listing } from './lessons.ts';
import { PostgresServer } from './postgres-server.ts';

const sql = (file: string) => listing('choosing-an-engine', file);
const sell = (server: PostgresServer, seat: number, request = `r${seat}`) =>
  server.run(`INSERT INTO sale VALUES ('${request}', ${seat})`);
const seats = async (server: PostgresServer) =>
  (await server.run('SELECT seat FROM sale ORDER BY seat')).flat();
const position = async (standby: PostgresServer) => (await standby.run(sql('wal-position.sql')))[0]?.[0];
const replication = (server: PostgresServer) =>
  server.run(
    `SELECT application_name, sync_state FROM pg_stat_replication WHERE state = 'streaming' ORDER BY 1`,
  );

let primary: PostgresServer;
let a: PostgresServer;
let b: PostgresServer;

beforeEach(async () => {
  [primary, a, b] = [new PostgresServer(), new PostgresServer(), new PostgresServer()];
  await primary.create('initdb');
  await primary.run(`${sql('create-sale.sql')}\nCREATE ROLE replicator LOGIN REPLICATION`);
  // The standbys are cloned before the primary gets its setting, so they don't have it.
  for (const [name, standby] of Object.entries({ a, b })) {
    const source = `--dbname=host=${primary.host} application_name=${name}`;
    await standby.create('pg_basebackup', source, '--checkpoint=fast', '--write-recovery-conf');
    // The next backup's checkpoint would discard WAL that this standby hasn't received.
    await expect.poll(() => replication(primary)).toContainEqual([name, 'async']);
  }
  await primary.run(`ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (a, b)';\nSELECT pg_reload_conf()`);
  await expect
    .poll(() => replication(primary))
    .toEqual([
      ['a', 'quorum'],
      ['b', 'quorum'],
    ]);
  for (const seat of [1, 2]) await sell(primary, seat);
  await expect.poll(() => seats(b)).toEqual([1, 2]);
  await b.crash();
  for (const seat of [3, 4, 5]) await sell(primary, seat);
  expect(await position(a), 'the position of a standby that is still connected').toBeUndefined();
  await primary.crash();
  await b.start();
});
afterEach(() => Promise.all([primary, a, b].map((server) => server.remove())));

it('7.8: the failover keeps every confirmed sale, and confirms no sale that only one machine has', async () => {
  for (const standby of [a, b]) {
    await standby.run(sql('disconnect.sql'));
    await expect.poll(() => standby.run('SHOW primary_conninfo')).toEqual([['']]);
  }
  const isAhead = async () => a.run(`SELECT '${await position(a)}'::pg_lsn > '${await position(b)}'`);
  await expect.poll(isAhead).toEqual([[true]]);
  // A restarted standby has no received position, so the query needs the replayed one.
  await a.crash();
  await a.start();
  await expect.poll(isAhead).toEqual([[true]]);

  await primary.start();
  expect(await primary.isBlocked(sell(primary, 99)), 'the old primary waits').toBe(true);

  await a.run(sql('promote.sql'));
  // The checkpointer is the process that turns on synchronous commits, so this waits until it has reloaded.
  await a.run('CHECKPOINT');
  expect(await seats(a)).toEqual([1, 2, 3, 4, 5]);
  await expect(sell(a, 3, 'r9')).rejects.toThrow('sale_seat_key');
  const sale = sell(a, 6);
  expect(await a.isBlocked(sale), 'the new primary waits for a standby').toBe(true);

  await b.run(sql('follow.sql').replace('host=a', `host=${a.host}`));
  await expect.poll(() => replication(a)).toEqual([['b', 'quorum']]);
  await sale;
  await a.crash();
  await expect.poll(() => seats(b)).toEqual([1, 2, 3, 4, 5, 6]);
  expect(await seats(primary), 'the old primary never confirmed seat 99').toEqual([1, 2, 3, 4, 5]);
});

it('7.8: promoting b without those steps sells seats twice', async () => {
  await b.run('SELECT pg_promote()');
  expect(await b.isBlocked(sell(b, 3, 'r9')), 'b waits for a standby').toBe(false);
  const buyer = 'SELECT request FROM sale WHERE seat = 3';
  expect(await b.run(buyer)).toEqual([['r9']]);
  await expect.poll(() => a.run(buyer)).toEqual([['r3']]);

  // a still follows the old primary, so both primaries can confirm a sale.
  await primary.start();
  await Promise.all([sell(primary, 6), sell(b, 6, 'r10')]);
});
