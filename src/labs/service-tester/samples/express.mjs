// Correct, with Express: a balance is the sum of its payments, and a unique index rejects duplicates.
import express from 'express';
import pg from 'pg';

const pool = new pg.Pool({ connectionString: process.env.DATABASE_URL, connectionTimeoutMillis: 3_000 });
pool.on('error', () => {});
await pool
  .query('CREATE TABLE IF NOT EXISTS once (id TEXT PRIMARY KEY, account TEXT, cents BIGINT)')
  .catch(() => {});

const app = express();
app.use(express.json());
app.post('/accounts/:account', async (request, response) => {
  await pool.query('INSERT INTO once VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
    request.get('idempotency-key'),
    request.params.account,
    request.body.cents,
  ]);
  response.status(201).send({});
});
app.get('/accounts/:account', async (request, response) => {
  const { rows } = await pool.query('SELECT coalesce(sum(cents), 0) AS cents FROM once WHERE account = $1', [
    request.params.account,
  ]);
  response.send({ cents: Number(rows[0].cents) });
});
app.listen(Number(process.env.PORT), '127.0.0.1');
