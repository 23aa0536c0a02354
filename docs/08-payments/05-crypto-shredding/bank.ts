import { run, type StateMachine } from '#course/state-machines';

export type Method = 'delete-entries' | 'overwrite-name' | 'delete-key';
export type LimitSource = 'birth-year' | 'log';

/** One key per person, stored outside the log and its backups. */
const keys = new Map([
  ['p1', 23],
  ['p2', 42],
]);

/** A toy cipher. A real system would use AES-GCM. */
interface Encrypted {
  readonly person: string;
  readonly ciphertext: readonly number[];
}
const encrypt = (person: string, text: string): Encrypted => ({
  person,
  ciphertext: [...text].map(
    (letter) => letter.charCodeAt(0) ^ keys.get(person)!,
  ),
});
const decrypt = ({ person, ciphertext }: Encrypted): string | null => {
  const key = keys.get(person);
  if (key === undefined) return null;
  return String.fromCharCode(...ciphertext.map((code) => code ^ key));
};

type Entry =
  | {
      readonly kind: 'opened';
      readonly account: string;
      readonly name: Encrypted;
      readonly birthYear: Encrypted;
      /** In euros, as decided when the account was opened. */
      readonly overdraftLimit: number;
    }
  | {
      readonly kind: 'deposited';
      readonly account: string;
      readonly euros: number;
    }
  | {
      readonly kind: 'paid';
      readonly account: string;
      readonly to: string;
      readonly euros: number;
    };

const opened = (person: string, name: string, birthYear: string): Entry => ({
  kind: 'opened',
  account: person,
  name: encrypt(person, name),
  birthYear: encrypt(person, birthYear),
  overdraftLimit: 50,
});

export const log: readonly Entry[] = [
  opened('p1', 'Ana', '1990'),
  opened('p2', 'Ben', '1988'),
  { kind: 'deposited', account: 'p1', euros: 10 },
  { kind: 'paid', account: 'p1', to: 'p2', euros: 30 },
  { kind: 'deposited', account: 'p1', euros: 20 },
];

interface Account {
  readonly name: Encrypted;
  readonly euros: number;
  readonly overdraftLimit: number;
}
type Bank = Readonly<Record<string, Account>>;

const bank = (source: LimitSource): StateMachine<Bank, Entry, null> => ({
  initial: {},
  apply(accounts, entry) {
    const { account: id } = entry;
    if (entry.kind === 'opened') {
      // Adults can overdraw by €50, and minors not at all.
      const year = decrypt(entry.birthYear);
      const byAge = year !== null && Number(year) < 2008 ? 50 : 0;
      const overdraftLimit = source === 'log' ? entry.overdraftLimit : byAge;
      const account = { name: entry.name, euros: 0, overdraftLimit };
      return { state: { ...accounts, [id]: account }, output: null };
    }
    const add = (to: Bank, account: string, euros: number): Bank => ({
      ...to,
      [account]: { ...to[account]!, euros: to[account]!.euros + euros },
    });
    if (entry.kind === 'deposited')
      return { state: add(accounts, id, entry.euros), output: null };
    const { euros, overdraftLimit } = accounts[id]!;
    if (euros - entry.euros < -overdraftLimit)
      return { state: accounts, output: null };
    const paid = add(accounts, id, -entry.euros);
    return { state: add(paid, entry.to, entry.euros), output: null };
  },
});

export function replay(entries: readonly Entry[], source: LimitSource): Bank {
  if (!['birth-year', 'log'].includes(source))
    throw new Error("Set limitSource to 'birth-year' or 'log'.");
  return run(bank(source), entries).at(-1)!.state;
}

/** Erases Ana, who is p1. Returns the resulting log. */
export function erase(
  method: Method,
  entries: readonly Entry[],
): readonly Entry[] {
  if (method === 'delete-entries')
    return entries.filter(({ account }) => account !== 'p1');
  if (method === 'overwrite-name')
    return entries.map((entry) =>
      entry.kind === 'opened' && entry.account === 'p1'
        ? { ...entry, name: encrypt('p1', 'XXX') }
        : entry,
    );
  if (method !== 'delete-key')
    throw new Error(
      "Set method to 'delete-entries', 'overwrite-name' or 'delete-key'.",
    );
  keys.delete('p1');
  return entries;
}

/** A consumer that keeps its own plaintext copy of every name. */
export const buildSearchIndex = (entries: readonly Entry[]): string =>
  entries
    .flatMap((entry) => (entry.kind === 'opened' ? [decrypt(entry.name)] : []))
    .join(', ');

export const format = (accounts: Bank): string =>
  Object.values(accounts)
    .map(({ name, euros }) => `${decrypt(name) ?? '(erased)'} ${euros}`)
    .join(', ');
