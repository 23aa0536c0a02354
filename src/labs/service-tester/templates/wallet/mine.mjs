// Tells Lockstep how to start the wallet, send a payment and read a balance.
export default {
  start: 'node wallet.mjs',
  env: { DATABASE: '{folder}/payments.txt' },

  pay: (url, { id, account, cents }) =>
    fetch(`${url}/accounts/${account}`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': id },
      body: JSON.stringify({ cents }),
    }),

  async balance(url, account) {
    const response = await fetch(`${url}/accounts/${account}`);
    return (await response.json()).cents;
  },
};
