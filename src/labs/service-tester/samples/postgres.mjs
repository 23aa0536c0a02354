// Wallets that use PostgreSQL. The first argument selects one.
import { randomUUID } from 'node:crypto';
import pg from 'pg';
import { serve } from './serve.mjs';

const pool = new pg.Pool({
  connectionString: process.env.DATABASE_URL,
  max: 10,
  connectionTimeoutMillis: 3_000,
});
// A connection that breaks while idle is replaced.
pool.on('error', () => {});
await pool
  .query(
    `CREATE TABLE IF NOT EXISTS accounts (name TEXT PRIMARY KEY, cents BIGINT NOT NULL);
    CREATE TABLE IF NOT EXISTS payments (id TEXT, account TEXT, cents BIGINT);
    CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, account TEXT, cents BIGINT, done BOOLEAN DEFAULT false);
    CREATE TABLE IF NOT EXISTS seen (id TEXT PRIMARY KEY);`,
  )
  // Another instance can be creating them concurrently.
  .catch((error) => {
    if (!['23505', '42P07'].includes(error.code)) throw error;
  });

/** Runs the steps in one transaction. */
async function transaction(steps, begin = 'BEGIN') {
  const client = await pool.connect();
  let connectionError;
  client.on('error', (error) => (connectionError = error));
  try {
    await client.query(begin);
    const result = await steps(client);
    await client.query('COMMIT');
    return result;
  } catch (error) {
    await client.query('ROLLBACK').catch((second) => (connectionError = second));
    throw error;
  } finally {
    client.removeAllListeners('error');
    client.release(connectionError);
  }
}

const add = (client, account, cents) =>
  client.query(
    'INSERT INTO accounts VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET cents = accounts.cents + excluded.cents',
    [account, cents],
  );
const balance = async (account) =>
  (await pool.query('SELECT cents FROM accounts WHERE name = $1', [account])).rows[0]?.cents ?? 0;
const isNew = async (client, id) =>
  (await client.query('INSERT INTO seen VALUES ($1) ON CONFLICT DO NOTHING', [id])).rowCount === 1;
const isPaid = async (client, id) =>
  (await client.query('SELECT 1 FROM payments WHERE id = $1', [id])).rowCount > 0;
const recordPayment = (client, { id, account, cents }) =>
  client.query('INSERT INTO payments VALUES ($1, $2, $3)', [id, account, cents]);

const payOnce = (payment) =>
  transaction(async (client) => {
    if (await isNew(client, payment.id)) await add(client, payment.account, payment.cents);
  });
const checkThenAct = (payment) =>
  transaction(async (client) => {
    if (await isPaid(client, payment.id)) return;
    await recordPayment(client, payment);
    await add(client, payment.account, payment.cents);
  });
const httpError = (status, message) => Object.assign(new Error(message), { status });

const cache = new Map();
let last = Promise.resolve();

/** A background worker: polls for the orders that `accept` has stored. */
async function work(step) {
  await step().catch(() => {});
  setTimeout(work, 50, step);
}
const accept = ({ id, account, cents }) =>
  pool.query('INSERT INTO orders VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [id, account, cents]);
const finish = (client, id) => client.query('UPDATE orders SET done = true WHERE id = $1', [id]);

/** Charges a card at a payment provider, and then records the payment. */
const charge = (keyOf) => async (payment) => {
  if (await isPaid(pool, payment.id)) return;
  const response = await fetch(`${process.env.PROVIDER_URL}/charges/${payment.account}`, {
    method: 'POST',
    headers: { 'idempotency-key': keyOf(payment) },
    body: String(payment.cents),
  });
  if (!response.ok) throw new Error('the provider rejected the charge');
  await recordPayment(pool, payment);
};

const wallets = {
  'id-then-money': () => ({
    balance,
    async pay({ id, account, cents }) {
      if (await isNew(pool, id)) await add(pool, account, cents);
    },
  }),
  'look-then-write': () => ({ balance, pay: checkThenAct }),
  'lock-in-process': () => ({
    balance,
    pay: (payment) => (last = last.catch(() => {}).then(() => checkThenAct(payment))),
  }),
  'cached-balance': () => ({
    async balance(account) {
      const known = cache.get(account);
      if (known?.until > Date.now()) return known.cents;
      const cents = await balance(account);
      cache.set(account, { cents, until: Date.now() + 1_000 });
      return cents;
    },
    pay: payOnce,
  }),
  'cache-in-each': () => ({
    async balance(account) {
      if (!cache.has(account)) cache.set(account, await balance(account));
      return cache.get(account);
    },
    async pay(payment) {
      await payOnce(payment);
      cache.delete(payment.account);
    },
  }),
  'read-add-write': () => ({
    balance,
    pay: ({ id, account, cents }) =>
      transaction(async (client) => {
        if (!(await isNew(client, id))) return;
        const { rows } = await client.query('SELECT cents FROM accounts WHERE name = $1', [account]);
        await client.query(
          'INSERT INTO accounts VALUES ($1, $2) ON CONFLICT (name) DO UPDATE SET cents = excluded.cents',
          [account, Number(rows[0]?.cents ?? 0) + cents],
        );
      }),
  }),
  worker() {
    void work(async () => {
      const { rows } = await pool.query('SELECT * FROM orders WHERE NOT done');
      for (const { id, account, cents } of rows) {
        await add(pool, account, cents);
        await finish(pool, id);
      }
    });
    return { balance, pay: accept };
  },
  'worker-right'() {
    void work(() =>
      transaction(async (client) => {
        const { rows } = await client.query('SELECT * FROM orders WHERE NOT done FOR UPDATE SKIP LOCKED');
        for (const { id, account, cents } of rows) {
          await add(client, account, cents);
          await finish(client, id);
        }
      }),
    );
    return { balance, pay: accept };
  },
  provider: () => ({ balance: () => 0, pay: charge(randomUUID) }),
  'provider-right': () => ({ balance: () => 0, pay: charge(({ id }) => id) }),
  // Unusual, but correct: a serialization failure gets 503, and a duplicate gets 409.
  right: () => ({
    balance,
    pay: ({ id, account, cents }) =>
      transaction(async (client) => {
        if (!(await isNew(client, id))) throw httpError(409, 'this payment is known');
        await add(client, account, cents);
      }, 'BEGIN ISOLATION LEVEL SERIALIZABLE').catch((error) => {
        throw ['40001', '40P01'].includes(error.code) ? httpError(503, 'try again') : error;
      }),
  }),
};
serve(wallets[process.argv[2]]());
