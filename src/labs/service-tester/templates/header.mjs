// How Lockstep starts your service, pays, and reads a balance. `mine` tests it, and nothing else.
export default {
  // It must listen at the port in the variable PORT. Its folder is the one of this file, or another: cwd: '../shop',
  start: 'node server.js',

  // A test database on this machine. Lockstep listens in between. The service reaches no others: name all that it calls.
  // Or in parts: { DB_HOST: '127.0.0.1', DB_PORT: '5432', REDIS_ADDR: '127.0.0.1:6379' }
  behind: { DATABASE_URL: 'postgres://me@127.0.0.1:5432/shop_test' },

  // All other variables of the service. It gets none from your shell. Switch off rate limits here.
  // If it keeps its data in a file: { DATA_FILE: '{folder}/data.json' }. Each run of the lab has a new, empty {folder}.
  env: {},

  // Sends a payment to this address. Best call the real client of your team here, with all its retries. It finds only those
  // variables of your shell that this file names, as in process.env.TEST_KEY.
  pay: (url, { id, account, cents }) =>
    fetch(`${url}/payments`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': id },
      body: JSON.stringify({ account, cents }),
    }),

  // What the account has or has spent, in cents. A new account has 0.
  async balance(url, account) {
    const response = await fetch(`${url}/accounts/${account}`);
    return (await response.json()).cents ?? 0;
  },

  // If an account must be opened before the first payment, this opens one and returns its id. It may also give it money:
  // async open(url, name) { … },
  // If a payment moves money to another account, “pay” gets that one, too: { id, account, to, cents }. The sum must stay.
  // If payments can be taken back, the lab also tests that: refund: (url, { id, account, cents }) => fetch(…),

  // If the service does not listen at PORT but always at 8080: port: 8080,
  // If the service never runs twice at the same time: instances: 1,
  // If a balance may show a payment only after half a second: settles: 500,
  // If a request that has died may lock its payment for three minutes: locks: 200_000,
};
