// Tells Lockstep how to start your service, send a payment and read a balance.
export default {
  // The service must listen on the port in PORT. It runs in this file's folder, unless you set cwd: '../shop',
  start: 'node server.js',

  // The test servers on this machine that the service connects to. It reaches them through a proxy, and can reach no others.
  // Host and port can be separate: { DB_HOST: '127.0.0.1', DB_PORT: '5432', REDIS_ADDR: '127.0.0.1:6379' }
  dependencies: { DATABASE_URL: 'postgres://me@127.0.0.1:5432/shop_test' },

  // The service's other environment variables. It inherits none from your shell. Turn off rate limits here.
  // If it stores data in a file: { DATA_FILE: '{folder}/data.json' }. Each run gets a new, empty {folder}.
  env: {},

  // Sends a payment to `url`, with `id` as its idempotency key. If you can, call your real client here, with its retries.
  // It sees only the environment variables that this file names, as in process.env.TEST_KEY.
  pay: (url, { id, account, cents }) =>
    fetch(`${url}/payments`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', 'idempotency-key': id },
      body: JSON.stringify({ account, cents }),
    }),

  // The account's balance, or its total spending, in cents. It's 0 for a new account.
  async balance(url, account) {
    const response = await fetch(`${url}/accounts/${account}`);
    return (await response.json()).cents ?? 0;
  },

  // To seed the test database once, after the service has started: async setup(url) { … },
  // If an account must exist before its first payment, create one and return its ID. It can have any balance:
  // async open(url, name) { … },
  // “setup”, “open” and “balance” can connect to the dependencies directly, at the addresses above.
  // For transfers, “pay” also gets a second account: { id, account, to, cents }. The total of both must stay constant.
  // To test refunds too: refund: (url, { id, account, cents }) => fetch(…),

  // If the service ignores PORT and always listens on 8080: port: 8080,
  // If the service never has a second instance: instances: 1,
  // If a payment can take half a second to appear in the balance: consistencyDelayMs: 500,
  // If a failed request can keep its payment locked for three minutes: lockTimeoutMs: 200_000,
  // If two customers must be able to use the same idempotency key: keyScope: 'customer',
};
