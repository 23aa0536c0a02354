import { assertRequirement, longHistory, recordStep, shortSequences } from '#suite';
import { assert, it } from 'vitest';
import {
  handleRequest,
  startDay,
  type BankState,
  type PaymentRequest,
} from '#exercise/capstone/idempotency-keys';

const euros = (cents: number) => `${cents < 0 ? '−' : ''}€${(Math.abs(cents) / 100).toFixed(2)}`;

const payment = (key: string, day: number, cents = 40_00): PaymentRequest => ({
  key,
  day,
  command: { kind: 'transfer', from: 'Ana', to: 'Ben', cents },
});

const deposit = (key: string, day: number): PaymentRequest => ({
  key,
  day,
  command: { kind: 'deposit', account: 'Ana', cents: 100_00 },
});

/** A bank in which Ana has €100. */
function createBank(today = 1) {
  const state: BankState = {
    accounts: new Map([
      ['Ana', { status: 'open', balance: 100_00 }],
      ['Ben', { status: 'open', balance: 0 }],
      ['fees', { status: 'open', balance: 0 }],
    ]),
    today,
    records: new Map(),
  };
  recordStep(`It’s day ${today}, and Ana has €100.00`);
  const responses = new Map<string, string>();
  const balance = () => state.accounts.get('Ana')!.balance;
  return {
    state,
    /** @param change how the request must change Ana's balance */
    send(request: PaymentRequest, expected: string, change: number, fee = 0): void {
      const { key, day, command } = request;
      const [before, first, now] = [balance(), responses.get(key), today];
      const outcome = handleRequest(state, { key, day, command: { ...command } }, fee);
      const moved = balance() - before;
      recordStep(
        `${first ? 'Retry of' : 'Request'} ${key} (${command.kind === 'open' ? 'a new account' : `a ${command.kind}`}, created on day ${day}): \`${outcome}\`, and Ana has ${euros(balance())}`,
      );
      const requirement = [outcome, expected].includes('expired') ? 2 : 1;
      assertRequirement(
        1,
        !(first === 'done' && moved !== 0),
        `Ana was ${moved < 0 ? 'charged' : 'credited'} twice: ${key} was executed again on day ${now}.`,
      );
      assertRequirement(
        requirement,
        outcome === expected,
        first && first === expected
          ? `Ana was told “${first}” for ${key}, but her retry on day ${now} got “${outcome}”.`
          : `Request ${key} was created on day ${day} and arrived on day ${now}. Ana was told “${outcome}” instead of “${expected}”.`,
      );
      assertRequirement(
        requirement,
        moved === change,
        `After ${key}, Ana has ${euros(balance())} instead of ${euros(before + change)}.`,
      );
      responses.set(key, first ?? outcome);
    },
    start(day: number): void {
      today = Math.max(day, today);
      recordStep(`\`startDay(${day})\``);
      startDay(state, day);
      assertRequirement(
        4,
        state.today === today,
        `The bank is at day ${state.today} instead of day ${today}, so it will judge the age of every request wrongly.`,
      );
    },
  };
}

it(
  'executes each new request',
  {
    meta: {
      requirement: 1,
      hint: 'What makes two payments of €40 different requests? Look only at the key, and pass a new request to `execute`, with the fee.',
    },
  },
  () => {
    const { send } = createBank();
    send(payment('a17', 1), 'done', -40_40, 40);
    send(payment('a18', 1), 'done', -40_00);
    send(payment('a19', 1), 'insufficient-funds', 0);
  },
);

it(
  'gives a retry the original outcome',
  {
    meta: {
      requirement: 1,
      hint: [
        'Ana was told that a payment failed, and paid in cash. Can a late copy of it still succeed?',
        'Store a record for every request that you execute, whatever its kind or outcome. Return that outcome to a retry.',
      ],
    },
  },
  () => {
    const { send } = createBank();
    send(payment('a17', 1), 'done', -40_00);
    send(payment('a17', 1), 'done', 0, 40);
    send(payment('a18', 1, 90_00), 'insufficient-funds', 0);
    send(deposit('a19', 1), 'done', 100_00);
    send(deposit('a19', 1), 'done', 0);
    send(payment('a18', 1, 90_00), 'insufficient-funds', 0);
    send(payment('a17', 1), 'done', 0);
  },
);

it(
  'rejects an expired request, even with an unknown key',
  {
    meta: {
      requirement: 2,
      hint: [
        'If an old request has no record, can the bank tell whether it was executed?',
        'Compare `request.day + RETENTION_DAYS` with today. On that day itself, the request is still accepted.',
      ],
    },
  },
  () => {
    const { send } = createBank(5);
    send(payment('a17', 1), 'expired', 0);
    send(payment('a18', 2), 'done', -40_00);
    send(payment('a19', 6), 'done', -40_00);
    send(deposit('a20', 30), 'done', 100_00);
  },
);

it(
  'recognizes a retry until the request expires',
  {
    meta: {
      requirement: 1,
      hint: [
        'On which day is a request accepted for the last time, and is its record still there on that day?',
        'Use the same condition to reject a request and to delete its record.',
      ],
    },
  },
  () => {
    const { send, start } = createBank();
    send(payment('a17', 1), 'done', -40_00);
    send(payment('a18', 1, 90_00), 'insufficient-funds', 0);
    send(deposit('a19', 1), 'done', 100_00);
    for (const day of [2, 3, 4]) {
      start(day);
      send(payment('a17', 1), 'done', 0);
      send(payment('a18', 1, 90_00), 'insufficient-funds', 0);
    }
    start(5);
    send(payment('a17', 1), 'expired', 0);
  },
);

it(
  'keeps the record of a request from a device whose date is ahead',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which day decides whether a retry is accepted? Which day does your record expire by?',
        'Store the request’s day in the record, and not today.',
      ],
    },
  },
  () => {
    const { send, start } = createBank();
    send(payment('a17', 2), 'done', -40_00);
    start(5);
    send(payment('a17', 2), 'done', 0);
  },
);

it(
  'deletes the records of expired requests',
  {
    meta: {
      requirement: 3,
      hint: [
        'Can more than one day’s requests expire in one call? And do requests arrive in the order of their days?',
        'In `startDay`, check every record against the day on which its request was created.',
      ],
    },
  },
  () => {
    const { state, send, start } = createBank(3);
    const requests = [deposit('a19', 3), deposit('a17', 1), deposit('a18', 2)];
    for (const request of requests) send(request, 'done', 100_00);
    for (const today of [5, 9]) {
      start(today);
      for (const { key, day } of requests)
        assert(
          today <= day + 3 || !state.records.has(key),
          `On day ${today}, every replica and snapshot still stores ${key}, although it expired after day ${day + 3}.`,
        );
    }
  },
);

it(
  'ignores a day that has already started',
  {
    meta: {
      requirement: 4,
      hint: 'A delayed `startDay(2)` arrives on day 5. Which requests would be accepted again, without their records? Return early unless the day is later than today.',
    },
  },
  () => {
    const { send, start } = createBank();
    send(payment('a17', 1), 'done', -40_00);
    start(5);
    send(payment('a18', 5), 'done', -40_00);
    start(5);
    start(2);
    send(payment('a17', 1), 'expired', 0);
    send(payment('a18', 5), 'done', 0);
  },
);

it(
  'recognizes a retry after many other requests',
  {
    meta: {
      requirement: 1,
      hint: 'How many requests can arrive in three days? Delete records by their age, never by their number.',
    },
  },
  () => {
    const { state, send, start } = createBank();
    send(payment('a17', 1), 'done', -40_00);
    const record = state.records.get('a17');
    assert(record, 'The record of a17 isn’t in `state.records` under its key, so a snapshot would lose it.');
    for (let count = 0; count < longHistory; count++) state.records.set(`c${count}`, { ...record });
    recordStep(`${longHistory} other requests are executed`);
    send(deposit('a18', 1), 'done', 100_00);
    start(2);
    send(payment('a17', 1), 'done', 0);
    send(deposit('a18', 1), 'done', 0);
  },
);

it(
  'keeps the rules for short sequences of requests, retries and days',
  {
    meta: {
      hint: 'After which step is `state` wrong? Only `startDay` changes the day. Every executed request gets a record, which stays as it is until the request expires.',
    },
  },
  () => {
    const toDora: PaymentRequest = {
      key: 'a2',
      day: 7,
      command: { kind: 'transfer', from: 'Ana', to: 'Dora', cents: 1 },
    };
    const openDora: PaymentRequest = { key: 'd1', day: 7, command: { kind: 'open', account: 'Dora' } };
    const requests = [payment('a1', 7), payment('a11', 4, 90_00), deposit('a3', 12), toDora, openDora];
    // A number starts the day that is so many days from today.
    for (const steps of shortSequences([...requests, 1, 2, 4, -1], { maxLength: 4, maxPerLength: 200 })) {
      let [today, balance] = [7, 100_00];
      const { state, send, start } = createBank(today);
      const outcomes = new Map<PaymentRequest, string>();
      // The second round retries every request.
      for (const step of [...steps, ...steps]) {
        if (typeof step === 'number') {
          start(today + step);
          if (step < 0) continue;
          today += step;
          const kept = requests.find(({ key, day }) => today > day + 3 && state.records.has(key));
          assertRequirement(
            3,
            !kept,
            `On day ${today}, every replica and snapshot still stores ${kept?.key}, although it has expired.`,
          );
        } else if (today > step.day + 3) send(step, 'expired', 0);
        else if (outcomes.has(step)) send(step, outcomes.get(step)!, 0);
        else {
          const { command } = step;
          const change = 'cents' in command ? command.cents * (command.kind === 'deposit' ? 1 : -1) : 0;
          let outcome = balance + change < 0 ? 'insufficient-funds' : 'done';
          if (step === toDora && !outcomes.has(openDora)) outcome = 'not-open';
          send(step, outcome, outcome === 'done' ? change : 0);
          outcomes.set(step, outcome);
          if (outcome === 'done') balance += change;
        }
      }
    }
  },
);
