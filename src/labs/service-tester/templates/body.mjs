// The idempotency key is in the body, accounts must be created first, and balances are decimal numbers.
export default {
  start: 'node server.js',
  dependencies: { DATABASE_URL: 'postgres://me@127.0.0.1:5432/shop_test' },

  async open(url, name) {
    const response = await fetch(`${url}/accounts`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ owner: name }),
    });
    return (await response.json()).id;
  },

  pay: (url, { id, account, cents }) =>
    fetch(`${url}/accounts/${account}/payments`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({ paymentId: id, amount: cents / 100 }),
    }),

  async balance(url, account) {
    const response = await fetch(`${url}/accounts/${account}`);
    return Math.round((await response.json()).balance * 100);
  },
};
