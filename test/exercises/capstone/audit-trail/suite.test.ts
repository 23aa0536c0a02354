import { assertRequirement, longHistory, recordStep, shortSequences } from '#suite';
import { assert, it } from 'vitest';
import { appendEntry, type Entry, type Posting } from '#exercise/capstone/audit-trail';

const euros = (cents: number) => `${cents < 0 ? '−' : '+'}€${(Math.abs(cents) / 100).toFixed(2)}`;

/** Account ID → cents. */
type Amounts = Record<string, number>;

const describePostings = (postings: Posting[]) =>
  postings
    .map(({ account, cents }) => `${account} ${euros(cents)}`)
    .sort()
    .join(', ') || 'no postings';

const describeEntry = ({ position, day, key, postings }: Entry) =>
  `entry ${position} (${key}, day ${day}): ${describePostings(postings)}`;

const start: Amounts = { Ana: 100_00, Ben: 0, Cleo: 7_00, fees: 0 };

/** Returns a function that records a request in `trail`, and checks the result. */
function createAuditor(trail: Entry[] = []) {
  let balances = start;
  let count = 0;
  /** @param changes the new balances of the accounts that the request changed */
  return (action: string, changes: Amounts, expected: Amounts | null, day = 1): void => {
    const key = `a${++count}`;
    const earlier = trail.map(describeEntry);
    const after = { ...balances, ...changes };
    appendEntry(trail, day, key, new Map(Object.entries(balances)), new Map(Object.entries(after)));
    balances = after;
    const added = trail.slice(earlier.length);
    recordStep(`${action} → ${added.map(describeEntry).join('; ') || 'no new entry'}`);

    const lost = earlier.find((text, index) => !trail[index] || describeEntry(trail[index]) !== text);
    assertRequirement(
      4,
      lost === undefined,
      `The auditor can no longer find ${lost} in its place in the trail.`,
    );
    if (!expected) {
      assertRequirement(3, added.length === 0, `${action}. No money moved, but the trail has a new entry.`);
      return;
    }
    assertRequirement(
      1,
      added.length === 1,
      `${action}, but the trail has ${added.length} new entries instead of one.`,
    );
    const entry = added[0]!;
    const wanted = describePostings(Object.entries(expected).map(([account, cents]) => ({ account, cents })));
    const sum = entry.postings.reduce((total, { cents }) => total + cents, 0);
    assertRequirement(
      2,
      sum === 0,
      `${action}, and the postings add up to ${euros(sum)}, which the auditor can’t trace. They should be ${wanted}.`,
    );
    const actual = describePostings(entry.postings);
    assertRequirement(
      'cash' in expected ? 2 : 1,
      actual === wanted,
      `${action}, but the auditor reads ${actual}. The postings should be ${wanted}.`,
    );
    assert(
      entry.key === key && entry.day === day,
      `Request ${key} moved the money on day ${day}, but the trail says that ${entry.key} did on day ${entry.day}.`,
    );
    assertRequirement(
      4,
      entry.position === trail.length,
      `Entry ${trail.length} of the trail has position ${entry.position}, so the auditor reports a missing or repeated entry.`,
    );
  };
}

it(
  'records a transfer and its fee',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which balances changed, and by how much? Did any money enter or leave the bank?',
        'For each account in `after`, subtract its balance in `before`. Leave out differences of 0. The first entry has position 1.',
      ],
    },
  },
  () => {
    const record = createAuditor();
    record(
      'Ana pays Ben €40 with a fee of €0.40',
      { Ana: 59_60, Ben: 40_00, fees: 40 },
      { Ana: -40_40, Ben: 40_00, fees: 40 },
    );
  },
);

it(
  'balances a deposit and a withdrawal with cash',
  {
    meta: {
      requirement: 2,
      hint: [
        'Ana gained €15. Which account lost it?',
        'Add up the other postings. Unless that’s 0, give `CASH` the opposite amount.',
      ],
    },
  },
  () => {
    const record = createAuditor();
    record('Ana deposits €15', { Ana: 115_00 }, { Ana: 15_00, cash: -15_00 });
    record('Cleo withdraws all of her €7', { Cleo: 0 }, { Cleo: -7_00, cash: 7_00 });
  },
);

it(
  'records nothing if no money moved',
  {
    meta: {
      requirement: 3,
      hint: [
        'What is the balance of an account that isn’t in `before`? And what if no posting is left?',
        'Read a missing balance as 0, with `before.get(account) ?? 0`. Return without an entry if there are no postings.',
      ],
    },
  },
  () => {
    const record = createAuditor();
    record('Ben’s payment is rejected', {}, null);
    record('Dora opens an account', { Dora: 0 }, null);
  },
);

it(
  'numbers the entries without gaps',
  {
    meta: {
      requirement: 4,
      hint: 'Does a new day, or a request without an entry, affect the next position? Take it from the trail itself.',
    },
  },
  () => {
    const record = createAuditor();
    record('Ana deposits €15', { Ana: 115_00 }, { Ana: 15_00, cash: -15_00 });
    record('Ben’s payment is rejected', {}, null);
    record('Ana deposits another €15', { Ana: 130_00 }, { Ana: 15_00, cash: -15_00 });
    record('Ana pays herself €12 with a fee of €0.12', { Ana: 129_88, fees: 12 }, { Ana: -12, fees: 12 }, 70);
  },
);

it(
  'keeps every entry, however old',
  { meta: { requirement: 4, hint: 'How far back can an auditor ask? Never remove or change an entry.' } },
  () => {
    const trail = Array.from({ length: longHistory }, (_, index) => ({
      position: index + 1,
      day: 1,
      key: `c${index}`,
      postings: [
        { account: 'Cleo', cents: 1 },
        { account: 'cash', cents: -1 },
      ],
    }));
    recordStep(`The trail has ${longHistory} entries from day 1`);
    createAuditor(trail)(
      'Ten years later, Ana deposits €15',
      { Ana: 115_00 },
      { Ana: 15_00, cash: -15_00 },
      3_650,
    );
  },
);

it(
  'keeps the rules for short sequences of requests',
  {
    meta: {
      hint: 'What does your code assume about the last request? Compare each account’s two balances, post every difference, however small, and leave the earlier entries as they are.',
    },
  },
  () => {
    const requests: [action: string, postings: Amounts][] = [
      ['Ben deposits €0.01', { Ben: 1, cash: -1 }],
      ['Cleo withdraws €0.01', { Cleo: -1, cash: 1 }],
      ['Cleo pays Ben €7 without a fee', { Cleo: -7_00, Ben: 7_00 }],
      ['Cleo pays Ana €0.01 with a fee of €0.01', { Cleo: -2, Ana: 1, fees: 1 }],
      ['The bank refunds Cleo €0.01 of its fees', { fees: -1, Cleo: 1 }],
    ];
    for (const steps of shortSequences(requests, { maxLength: 4, maxPerLength: 125 })) {
      const record = createAuditor();
      let balances = start;
      for (const [index, [action, postings]] of steps.entries()) {
        const day = index < 2 ? 9 : 10;
        const after = Object.fromEntries(
          Object.entries(balances).map(([id, cents]) => [id, cents + (postings[id] ?? 0)]),
        );
        if (Object.values(after).some((cents) => cents < 0)) record('A request is rejected', {}, null, day);
        else {
          record(action, after, postings, day);
          balances = after;
        }
      }
    }
  },
);
