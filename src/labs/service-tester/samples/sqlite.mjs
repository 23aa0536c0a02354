// Wallets that use SQLite. The first argument selects one.
import { DatabaseSync } from 'node:sqlite';
import { serve } from './serve.mjs';

const db = new DatabaseSync(process.env.DATABASE, { timeout: 5_000 });
db.exec(`PRAGMA journal_mode = WAL;
  CREATE TABLE IF NOT EXISTS accounts (name TEXT PRIMARY KEY, cents INTEGER NOT NULL);
  CREATE TABLE IF NOT EXISTS seen (id TEXT PRIMARY KEY);`);
const add = db.prepare(
  'INSERT INTO accounts VALUES (?, ?) ON CONFLICT (name) DO UPDATE SET cents = cents + excluded.cents',
);
const read = db.prepare('SELECT cents FROM accounts WHERE name = ?');
const find = db.prepare('SELECT 1 FROM seen WHERE id = ?');
const remember = db.prepare('INSERT INTO seen VALUES (?) ON CONFLICT DO NOTHING');
const inMemory = new Set();

const wallets = {
  'no-id': ({ account, cents }) => add.run(account, cents),
  'id-in-memory'({ id, account, cents }) {
    if (inMemory.has(id)) return;
    add.run(account, cents);
    inMemory.add(id);
  },
  'two-transactions'({ id, account, cents }) {
    if (find.get(id)) return;
    add.run(account, cents);
    remember.run(id);
  },
  right({ id, account, cents }) {
    db.exec('BEGIN IMMEDIATE');
    if (remember.run(id).changes === 1) add.run(account, cents);
    db.exec('COMMIT');
  },
};
serve({ pay: wallets[process.argv[2]], balance: (account) => read.get(account)?.cents ?? 0 });
