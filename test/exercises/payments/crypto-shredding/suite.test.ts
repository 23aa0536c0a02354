import { assertRequirement, clearHistory, manyCalls, recordStep, shortSequences } from '#suite';
import { assert, it } from 'vitest';
import { Bank, type Entry } from '#exercise/payments/crypto-shredding';

const euros = (cents: number) => `${cents < 0 ? '−' : ''}€${(Math.abs(cents) / 100).toFixed(2)}`;
const [ana, ben, cleo] = ['p1', 'p2', 'p3'];

/** A log and a key store, and a replica that applies each entry as it's appended. */
function createCluster() {
  const log: Entry[] = [];
  const names = new Map<string, string>();
  const secrets = new Map<string, { owner: string; text: string }>();
  const erased = new Set<string>();
  const keys = {
    decrypt(ciphertext: string) {
      const secret = secrets.get(ciphertext);
      return secret && !erased.has(secret.owner) ? secret.text : null;
    },
  };
  function encrypt(owner: string, text: string): string {
    const ciphertext = `0x${(0xc000 + secrets.size).toString(16)}`;
    secrets.set(ciphertext, { owner, text });
    return ciphertext;
  }
  const running = new Bank();
  function append(entry: Entry): void {
    log.push(entry);
    running.apply({ ...entry }, keys);
  }
  return {
    open(id: string, name: string, birthYear: number, overdraftLimit: number): void {
      recordStep(
        `${name} (${id}), born in ${birthYear}, opens an account with an overdraft limit of ${euros(overdraftLimit)}`,
      );
      names.set(id, name);
      append({
        kind: 'opened',
        id,
        name: encrypt(id, name),
        birthYear: encrypt(id, `${birthYear}`),
        overdraftLimit,
      });
    },
    pay(from: string, to: string, cents: number, note: string, times = 1): void {
      const hasNamesake = [...names].some(([id, name]) => id !== from && name === names.get(from));
      recordStep(
        `${names.get(from)}${hasNamesake ? ` (${from})` : ''} sends ${names.get(to)} ${euros(cents)}, “${note}”${times > 1 ? `, ${times} times` : ''}`,
      );
      for (let count = 0; count < times; count++)
        append({ kind: 'paid', from, to, cents, note: encrypt(from, note) });
    },
    erase(id: string): void {
      // A bank that caches its answers has to erase those too.
      for (const [customer, name] of names) {
        running.paymentsTo(customer);
        if (!erased.has(customer)) running.search(name);
      }
      recordStep(`The key of ${names.get(id)} (${id}) is deleted, and \`erased\` is logged`);
      erased.add(id);
      append({ kind: 'erased', id });
    },
    /** The running replica, and one that replays the log now. Each comes with the start of a sentence. */
    replicas(): [Bank, string][] {
      const restarted = new Bank();
      for (const entry of log) restarted.apply({ ...entry }, keys);
      return [
        [running, 'On the replica that kept running'],
        [restarted, 'On a replica that replays the log'],
      ];
    },
  };
}

/** Ana pays Ben €30 from her overdraft, and her second payment is rejected. Ben returns €5. */
function createStory() {
  const cluster = createCluster();
  cluster.open(ana, 'Ana', 1990, 50_00);
  cluster.open(ben, 'Ben', 2012, 0);
  cluster.pay(ana, ben, 30_00, 'for the concert');
  cluster.pay(ana, ben, 25_00, 'for dinner');
  cluster.pay(ben, ana, 5_00, 'your change');
  return cluster;
}

function expectBalances([bank, where]: [Bank, string]): void {
  for (const [name, id, cents] of [
    ['Ben', ben, 25_00],
    ['Ana', ana, -25_00],
  ] as const) {
    const balance = bank.balanceOf(id);
    assert(balance === cents, `${where}, ${name} has ${euros(balance)} instead of ${euros(cents)}.`);
  }
}

function expectPayment([bank, where]: [Bank, string], to: string, cents: number, note: string | null): void {
  const [receiver, sender, from] = to === ben ? ['Ben', 'Ana', ana] : ['Ana', 'Ben', ben];
  const payments = bank.paymentsTo(to).filter((payment) => payment.from === from);
  assertRequirement(
    1,
    payments.length === 1 && payments[0]!.cents === cents,
    `${where}, ${receiver}’s statement should show one payment of ${euros(cents)} from ${sender} (${from}), but shows ${payments.map((each) => euros(each.cents)).join(' and ') || 'none'}.`,
  );
  const [actual, expected] = [payments[0]!.note, note].map((text) =>
    typeof text === 'string' ? `“${text}”` : `\`${text}\``,
  );
  assertRequirement(
    note === null ? 2 : 3,
    actual === expected,
    `${where}, the note on ${sender}’s payment is ${actual} instead of ${expected}.`,
  );
}

function expectSearch(
  [bank, where]: [Bank, string],
  name: string,
  ids: string[],
  requirement?: number,
): void {
  const [found, expected] = [bank.search(name), ids].map((each) => each.toSorted().join(' and ') || 'nobody');
  assertRequirement(
    requirement,
    found === expected,
    `${where}, a search for “${name}” finds ${found}. It should find ${expected}.`,
  );
}

/** Whether a text occurs anywhere in a value, including the keys of its maps. */
function contains(value: unknown, text: string, seen = new Set<unknown>()): boolean {
  if (typeof value === 'string') return value.includes(text);
  if (typeof value !== 'object' || value === null || seen.has(value)) return false;
  seen.add(value);
  const inner = value instanceof Map || value instanceof Set ? [...value] : Object.entries(value);
  return inner.flat().some((each) => contains(each, text, seen));
}

function expectGone([bank, where]: [Bank, string], texts: string[]): void {
  for (const text of texts)
    for (const [field, value] of Object.entries(bank))
      assertRequirement(
        2,
        !contains(value, text),
        `${where}, “${text}” is still in \`${field}\`, so the next snapshot will contain it.`,
      );
}

it(
  'works as before while nobody is erased',
  {
    meta: {
      requirement: 3,
      hint: 'Which of your changes also affects customers who still have a key? Overdraft limits, notes and the search must keep working for them.',
    },
  },
  () => {
    for (const replica of createStory().replicas()) {
      expectBalances(replica);
      expectPayment(replica, ben, 30_00, 'for the concert');
      expectSearch(replica, 'Ana', [ana]);
    }
  },
);

it(
  'keeps the balances, even in a replay without the key',
  {
    meta: {
      requirement: 1,
      hint: [
        'Whether Ana’s payment is accepted must be the same in every replay. Which of its inputs did she have a key for?',
        'Without her key, her year of birth is null. Use the limit that the log records, and keep her account.',
      ],
    },
  },
  () => {
    const cluster = createStory();
    cluster.erase(ana);
    cluster.replicas().forEach(expectBalances);
    clearHistory();
    const other = createCluster();
    other.open(ben, 'Ben', 2012, 0);
    other.open(ana, 'Ana', 1990, 50_00);
    other.pay(ben, ana, 10_00, 'for a game');
    other.erase(ben);
    for (const [bank, where] of other.replicas())
      assert(
        bank.balanceOf(ana) === 0,
        `${where}, Ana has ${euros(bank.balanceOf(ana))} instead of €0.00. Ben had no overdraft, so his payment was rejected.`,
      );
  },
);

it(
  'applies the same overdraft limit with and without the key',
  {
    meta: {
      requirement: 1,
      hint: [
        'The bank can grant any limit. Does a replica that can read the year of birth use the same one as a replica that can’t?',
        'Always use the limit that the log records, even while the key exists.',
      ],
    },
  },
  () => {
    for (const limit of [10_00, 200_00, 0]) {
      clearHistory();
      const cluster = createCluster();
      cluster.open(ana, 'Ana', 1990, limit);
      cluster.open(ben, 'Ben', 2012, 0);
      cluster.pay(ana, ben, 30_00, 'for the concert');
      cluster.pay(ana, ben, 100_00, 'for the hotel');
      cluster.erase(ana);
      const [running, replayed] = cluster.replicas().map(([bank]) => euros(bank.balanceOf(ben)));
      assert(
        running === replayed,
        `Ben has ${running} on the replica that kept running, and ${replayed} on one that replays the log without Ana’s key.`,
      );
    }
  },
);

it(
  'keeps her payments, without her notes',
  {
    meta: {
      requirement: 1,
      hint: [
        'Ana’s payment is also Ben’s. Which part of it is her personal data, and what does a replay store for that part?',
        'Keep the payment, and set its note to null.',
      ],
    },
  },
  () => {
    const cluster = createStory();
    cluster.erase(ana);
    for (const replica of cluster.replicas()) expectPayment(replica, ben, 30_00, null);
  },
);

it(
  'leaves her name and notes in no field',
  {
    meta: {
      requirement: 2,
      hint: [
        'What would a heap dump or a snapshot of the bank show? Look at the keys of each map, as well as its values.',
        'When no customer has a name any more, remove that name with `this.idsByName.delete(name)`.',
      ],
    },
  },
  () => {
    const cluster = createStory();
    cluster.erase(ana);
    for (const replica of cluster.replicas()) {
      expectSearch(replica, 'Ana', []);
      expectGone(replica, ['Ana', 'for the concert', 'for dinner']);
    }
  },
);

it(
  'keeps the data of other customers',
  {
    meta: {
      requirement: 3,
      hint: [
        'Whose key encrypted each note? And can two customers have the same name?',
        'Clear only the notes that she sent. Remove her ID from the search index, and the name only if no other ID is left.',
      ],
    },
  },
  () => {
    const cluster = createStory();
    cluster.open(cleo, 'Ana', 1975, 50_00);
    cluster.erase(ana);
    for (const replica of cluster.replicas()) {
      expectPayment(replica, ana, 5_00, 'your change');
      expectSearch(replica, 'Ana', [cleo]);
      expectSearch(replica, 'Ben', [ben]);
    }
  },
);

it(
  'erases several customers, one after the other',
  {
    meta: {
      requirement: 2,
      hint: 'Does your code find her ID anywhere in the list for her name, and does an earlier erasure still hold after the next one?',
    },
  },
  () => {
    const cluster = createStory();
    cluster.open(cleo, 'Ana', 1975, 50_00);
    cluster.erase(cleo);
    for (const replica of cluster.replicas()) {
      expectSearch(replica, 'Ana', [ana]);
      expectPayment(replica, ben, 30_00, 'for the concert');
    }
    cluster.erase(ana);
    cluster.erase(ben);
    for (const replica of cluster.replicas()) {
      expectBalances(replica);
      expectPayment(replica, ben, 30_00, null);
      expectPayment(replica, ana, 5_00, null);
      for (const name of ['Ana', 'Ben']) expectSearch(replica, name, []);
      expectGone(replica, ['Ana', 'Ben', 'for the concert', 'your change']);
    }
  },
);

it(
  'erases all of her notes, however many and however old',
  {
    meta: {
      requirement: 2,
      hint: 'Does your code reach every payment that she made? Go through all of them, and keep each one.',
    },
  },
  () => {
    const cluster = createStory();
    cluster.open(cleo, 'Cleo', 1975, 50_00);
    cluster.pay(ana, cleo, 1, 'for coffee', 2);
    cluster.open('p4', 'Dora', 1980, manyCalls);
    cluster.pay('p4', cleo, 1, 'a tip', manyCalls);
    cluster.erase(ana);
    for (const replica of cluster.replicas()) {
      expectPayment(replica, ben, 30_00, null);
      const [bank, where] = replica;
      assert(
        bank.paymentsTo(cleo).every(({ note }) => note !== 'for coffee'),
        `${where}, Cleo’s statement still shows Ana’s note “for coffee”.`,
      );
    }
  },
);

it(
  'erases exactly the right data, whatever comes before and after',
  {
    meta: {
      hint: [
        'Customers can have the same name, write the same note, or join after an erasure. How does your code decide whose data it is?',
        'Compare whole IDs, never names or notes. Remove her ID from the search index, set the notes that she sent to null, and change nothing else.',
      ],
    },
  },
  () => {
    const names = { p1: 'Ana', p11: 'Ana', p3: 'Ana', p4: 'Anabel' };
    const choices = Object.entries(names).flatMap(([id, name]) =>
      ['pay', 'erase'].map((kind) => ({ id, name, kind })),
    );
    for (const steps of shortSequences(choices, { maxLength: 5, maxPerLength: 64 })) {
      const cluster = createCluster();
      cluster.open(ben, 'Ben', 2012, 0);
      const customers = new Map<string, { id: string; name: string; paid: number; isErased: boolean }>();
      for (const { id, name, kind } of steps) {
        if (!customers.has(id)) cluster.open(id, name, 1990, 50_00);
        const customer = customers.get(id) ?? { id, name, paid: 0, isErased: false };
        customers.set(id, customer);
        // Without a key, she can't write another note.
        if (customer.isErased) continue;
        if (kind === 'erase') {
          cluster.erase(id);
          customer.isErased = true;
        } else {
          cluster.pay(id, ben, 10_00, 'thanks');
          customer.paid++;
        }
      }
      const remaining = [...customers.values()].filter(({ isErased }) => !isErased);
      for (const replica of cluster.replicas())
        for (const { id, name, paid, isErased } of customers.values()) {
          const [bank, where] = replica;
          const payments = bank.paymentsTo(ben).filter(({ from }) => from === id);
          const balance = bank.balanceOf(id);
          assertRequirement(
            1,
            payments.length === paid && balance === -10_00 * paid,
            `${where}, ${name} (${id}) has ${euros(balance)}, and Ben’s statement shows ${payments.length} of her payments. That should be ${euros(-10_00 * paid)} and ${paid}.`,
          );
          assertRequirement(
            isErased ? 2 : 3,
            payments.every(({ note }) => note === (isErased ? null : 'thanks')),
            `${where}, a note from ${name} (${id}) ${isErased ? 'isn’t `null`, although she was' : 'is lost, although she wasn’t'} erased.`,
          );
          const ids = remaining.filter((each) => each.name === name).map((each) => each.id);
          expectSearch(
            replica,
            name,
            ids,
            bank.search(name).some((each) => customers.get(each)?.isErased) ? 2 : 3,
          );
          if (!remaining.some((each) => each.name.includes(name))) expectGone(replica, [name]);
        }
    }
  },
);
