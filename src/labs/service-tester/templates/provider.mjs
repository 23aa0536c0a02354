// The service charges a card at a payment provider. This file runs a fake provider, and counts its charges.
import { createServer } from 'node:http';

/** The amount of each charge in cents, by account and idempotency key. Like a real provider, it charges once per key. */
const charges = new Map();

const provider = createServer(async (request, response) => {
  let cents = '';
  for await (const part of request) cents += part;
  const account = request.url.split('/').at(-1);
  const keys = charges.get(account) ?? new Map();
  charges.set(account, keys.set(request.headers['idempotency-key'], Number(cents)));
  response.end('{}');
});
await new Promise((resolve) => provider.listen(0, '127.0.0.1', resolve));

export default {
  start: 'node server.js',
  dependencies: {
    DATABASE_URL: 'postgres://me@127.0.0.1:5432/shop_test',
    PROVIDER_URL: `http://127.0.0.1:${provider.address().port}`,
  },

  pay: (url, { id, account, cents }) =>
    fetch(`${url}/accounts/${account}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': id },
      body: JSON.stringify({ cents }),
    }),

  // The customer's spending is the total that the provider has charged.
  balance: async (_url, account) =>
    [...(charges.get(account)?.values() ?? [])].reduce((sum, cents) => sum + cents, 0),
};
