// A small wallet. Its database is a file with one line for each payment.
import { appendFile, readFile } from 'node:fs/promises';
import { createServer } from 'node:http';

const database = process.env.DATABASE;

/** The idempotency keys of all completed payments. */
const done = new Set();

/** Appends a payment to the file, unless it has already been completed. */
async function pay({ id, account, cents }) {
  if (done.has(id)) return;
  await appendFile(database, `${JSON.stringify({ id, account, cents })}\n`);
  done.add(id);
}

/** Adds up the payments to an account. */
async function balanceOf(account) {
  let balance = 0;
  for (const payment of await readPayments()) if (payment.account === account) balance += payment.cents;
  return balance;
}

async function readPayments() {
  const lines = (await readFile(database, { encoding: 'utf8', flag: 'a+' })).split('\n');
  return lines.filter((line) => line !== '').map((line) => JSON.parse(line));
}

// POST /accounts/ana {"cents": 100} pays, and GET /accounts/ana returns {"cents": 100}.
const server = createServer(async (request, response) => {
  const account = request.url.split('/')[2];
  if (request.method === 'POST') {
    let body = '';
    for await (const part of request) body += part;
    await pay({ id: request.headers['idempotency-key'], account, cents: JSON.parse(body).cents });
  }
  response.end(JSON.stringify({ cents: await balanceOf(account) }));
});
server.listen(Number(process.env.PORT), '127.0.0.1');
