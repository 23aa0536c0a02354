// The config for all samples. The SAMPLE variable selects one, such as “postgres right”.
const name = process.env.SAMPLE;
const [kind, wallet] = name.split(' ');
const database = process.env.DATABASE_URL ?? 'postgres://mine@127.0.0.1:55432/mine_test';
const file = { env: { DATABASE: '{folder}/test.db' } };
const server = { dependencies: { DATABASE_URL: database } };

const samples = {
  wallet: { start: 'node ../templates/wallet/wallet.mjs', ...file },
  repaired: { start: 'node repaired.mjs', ...file },
  sqlite: { start: `node_modules/.bin/node sqlite.mjs ${wallet}`, ...file },
  postgres: {
    start: `node_modules/.bin/node postgres.mjs ${wallet}`,
    ...server,
    consistencyDelayMs: wallet?.startsWith('worker') ? 300 : 0,
  },
  python: { start: `python3 service.py ${wallet}`, ...file },
  flask: { start: 'python/bin/python wallet.py', ...file },
  express: { start: 'node_modules/.bin/node express.mjs', ...server },
  go: { start: 'go/wallet', ...server },
  java: {
    start: 'java -XX:TieredStopAtLevel=1 -cp java/target/classes:java/target/dependency/* Wallet',
    dependencies: {
      DATABASE_URL: `jdbc:${database.replace('postgres:', 'postgresql:').replace('mine@', '')}?user=mine`,
    },
  },
};

const defaults = {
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

const { default: provider } = name.startsWith('postgres provider')
  ? await import('../templates/provider.mjs')
  : { default: defaults };

export default {
  // Most samples assume that idempotency keys are globally unique.
  keyScope: 'global',
  ...provider,
  ...samples[kind],
  dependencies: { ...provider.dependencies, ...samples[kind].dependencies },
};
