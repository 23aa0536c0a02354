import { assertRequirement, clearHistory, manyCalls, recordStep, shortSequences } from '#suite';
import { afterEach, assert, beforeEach, it, vi } from 'vitest';
import { ClientSessions, type Result } from '#exercise/raft/client-sessions';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const inWords = (result: Result | undefined) =>
  result?.balance === undefined ? `${result?.status}` : `${result.status}, balance €${result.balance}`;

/** A replica whose clients share an account with €100. `tick` is how far its clock moves between two entries. */
function createReplica(maxSessions: number, { tick = 1_000, isRecorded = true } = {}) {
  let balance = 100;
  let index = 0;
  let executions = 0;
  const ids = new Map<string, number>();
  const record = (step: string) => isRecorded && recordStep(`Entry ${index}: ${step}`);
  const sessions = new ClientSessions(
    {
      pay({ euros }) {
        executions++;
        if (euros > balance) return { status: 'declined', balance };
        balance -= euros;
        return { status: 'paid', balance };
      },
    },
    maxSessions,
  );
  function nextIndex(): number {
    vi.setSystemTime(Date.now() + tick);
    return ++index;
  }
  function apply(name: string, seq: number, euros: number) {
    const before = executions;
    const result = inWords(sessions.applyPayment(nextIndex(), { clientId: ids.get(name)!, seq, euros }));
    record(`${name} (client ${ids.get(name)}) sends seq ${seq}, €${euros} → ${result}`);
    return { result, count: executions - before };
  }
  return {
    ids,
    apply,
    skipEntries: (count: number) => void (index += count),
    register(...names: string[]) {
      for (const name of names) {
        ids.set(name, sessions.applyRegistration(nextIndex()));
        record(`${name} registers → client ID ${ids.get(name)}`);
      }
    },
    /** Applies a payment that must be executed. */
    pay(name: string, seq: number, euros: number, why = 'It’s a new payment in an open session.'): string {
      const expected =
        euros > balance ? `declined, balance €${balance}` : `paid, balance €${balance - euros}`;
      const { result, count } = apply(name, seq, euros);
      assert(count > 0, `${name}’s payment of €${euros} never reached the bank. ${why}`);
      assert(count === 1, `${name}’s payment of €${euros} was executed ${count} times.`);
      assert(result === expected, `The bank’s result was “${expected}”, but ${name} was told “${result}”.`);
      return result;
    },
    /**
     * Applies a payment that was executed earlier.
     *
     * @param ifPaid the requirement that a saved result violates, if it isn't the test's own
     */
    retry(name: string, seq: number, euros: number, expected: string, why: string, ifPaid?: number): void {
      const { result, count } = apply(name, seq, euros);
      assert(count === 0, `${name}’s payment of €${euros} was executed twice. ${why}`);
      assertRequirement(
        result.startsWith('paid') ? ifPaid : undefined,
        result === expected,
        `${name}’s retry got “${result}” instead of “${expected}”. ${why}`,
      );
    },
  };
}

/** Starts a new replica, and drops the steps of the cases that have passed. */
function startCase(maxSessions: number) {
  clearHistory();
  recordStep(`A replica starts, with maxSessions = ${maxSessions}`);
  return createReplica(maxSessions);
}

const isRetry = 'The session is open, so the retry must get the saved result.';

it(
  'executes each new payment',
  {
    meta: {
      requirement: 1,
      hint: 'Which payments are new? Each client has its own sequence numbers, and any higher number is new.',
    },
  },
  () => {
    const { register, pay } = createReplica(3);
    register('Ana', 'Ben');
    pay('Ana', 1, 10);
    pay('Ben', 1, 20);
    pay('Ana', 9, 5);
    pay('Ana', 10, 5);
  },
);

it(
  'returns the saved result for a retry, and rejects an outdated one',
  {
    meta: {
      requirement: 1,
      hint: 'What does the session remember? Save every result, even a decline, and leave it alone until a higher number arrives.',
    },
  },
  () => {
    const { register, pay, retry } = createReplica(3);
    register('Ana');
    const first = pay('Ana', 1, 10);
    register('Ben');
    pay('Ben', 1, 20);
    retry('Ana', 1, 10, first, isRetry);
    const declined = pay('Ana', 2, 500);
    const last = pay('Ben', 2, 70);
    retry('Ana', 1, 10, 'rejected', 'Her session has moved on to seq 2.');
    retry('Ana', 2, 500, declined, isRetry);
    retry('Ben', 2, 70, last, isRetry);
  },
);

it(
  'rejects a retry after its session was evicted',
  {
    meta: {
      requirement: 3,
      hint: [
        'Ana’s session is gone when her retry arrives. Can the replica tell whether it has already executed the payment?',
        'It can’t, so it must reject a payment with an unknown client ID. Only a registration opens a session.',
      ],
    },
  },
  () => {
    const { register, pay, retry, apply, ids } = createReplica(2);
    register('Ana');
    pay('Ana', 1, 10);
    register('Ben', 'Cleo');
    // The next test reports an ID that is used twice.
    if (new Set(ids.values()).size < 3) return;
    for (let attempt = 0; attempt < 2; attempt++)
      retry('Ana', 1, 10, 'rejected', 'The table holds 2 sessions, so Cleo’s must have replaced hers.', 2);
    const { result, count } = apply('Ana', 2, 5);
    assert(count === 0, 'Ana’s session was evicted, but her next payment, of €5, still reached the bank.');
    assert(
      result === 'rejected',
      `Ana’s session was evicted, but her next payment got “${result}” instead of “rejected”.`,
    );
  },
);

it(
  'never gives two clients the same ID',
  {
    meta: {
      requirement: 3,
      hint: [
        'An evicted client still has its ID, and can still use it. Which number never repeats?',
        'Use the index of the registration’s log entry as the ID.',
      ],
    },
  },
  () => {
    for (const maxSessions of [2, 1]) {
      const { register, ids } = startCase(maxSessions);
      for (const name of ['Ana', 'Ben', 'Cleo', 'Dev', 'Eva']) {
        register(name);
        const [first] = [...ids].find(([, id]) => id === ids.get(name))!;
        assert(
          first === name,
          `${first} and ${name} both got client ID ${ids.get(name)}. A payment from one can now pass for a retry from the other, and never be executed.`,
        );
      }
    }
  },
);

it(
  'evicts the least recently used session, and only that one',
  {
    meta: {
      requirement: 2,
      hint: 'Whose latest entry is the oldest? A registration counts, and so does every payment: new, declined, retried or outdated.',
    },
  },
  () => {
    for (const [kind, seq, euros] of [
      ['a new payment', 3, 1],
      ['a declined payment', 3, 500],
      ['a retry', 2, 10],
      ['an outdated retry', 1, 10],
    ] as const) {
      const { register, pay, retry, apply } = startCase(2);
      register('Ana', 'Ben');
      pay('Ana', 2, 10);
      pay('Ben', 1, 20);
      apply('Ana', seq, euros);
      register('Cleo');
      const why = `Ana’s latest entry, ${kind}, is newer than Ben’s, so only his session should have been evicted.`;
      pay('Ana', 4, 5, why);
      retry('Ben', 1, 20, 'rejected', why);
      pay('Cleo', 1, 5, 'Ben’s rejected payment needs no session, so it mustn’t evict hers.');
      register('Dev', 'Eva');
      pay('Dev', 1, 5, 'Dev and Eva have the two latest entries, so both should have a session.');
    }
    const { register, pay, retry } = startCase(1);
    register('Ana');
    pay('Ana', 1, 10);
    register('Ben');
    retry('Ana', 1, 10, 'rejected', 'The table holds 1 session, so Ben’s must have replaced hers.');

    const larger = startCase(4);
    larger.register('Ana', 'Ben', 'Cleo', 'Dev');
    for (const name of ['Cleo', 'Ana', 'Dev', 'Ben']) larger.pay(name, 1, 10);
    larger.register('Eva');
    const why = 'Cleo’s latest entry is the oldest, so only her session should have been evicted.';
    for (const name of ['Ana', 'Ben', 'Dev']) larger.pay(name, 2, 5, why);
    larger.retry('Cleo', 1, 10, 'rejected', why);
  },
);

it(
  'returns the same results on every replica',
  {
    meta: {
      requirement: 4,
      hint: [
        'Both replicas apply the same entries. What else does your code read?',
        'Each replica has its own clock and its own random numbers. The entry’s `index` is the same on all of them, so use it as a new client’s ID and as the time of a session’s last use.',
      ],
    },
  },
  () => {
    const applyLog = (tick: number, isRecorded: boolean) => {
      const { register, apply, ids } = createReplica(2, { tick, isRecorded });
      register('Ana', 'Ben');
      apply('Ana', 1, 10);
      register('Cleo');
      const results = ['Ana', 'Ben', 'Cleo'].map((name) => [name, apply(name, 2, 20).result] as const);
      return { ids, results: new Map(results) };
    };
    recordStep('n1 applies one entry per second');
    const n1 = applyLog(1_000, true);
    for (const [tick, how] of [
      [0, 'replays the same log within one millisecond'],
      [3_600_000, 'applies the same log, one entry per hour'],
      [-1_000, 'applies the same log while its clock is being set back'],
    ] as const) {
      recordStep(`n2 ${how}`);
      const n2 = applyLog(tick, tick === 0);
      for (const [name, id] of n1.ids)
        assert(
          n2.ids.get(name) === id,
          `${name} is client ${id} on n1, but client ${n2.ids.get(name)} on n2. After a failover, n2 won’t recognize that client.`,
        );
      for (const [name, result] of n1.results)
        assert(
          n2.results.get(name) === result,
          `The replicas have diverged: ${name}’s payment of €20 is “${result}” on n1, but “${n2.results.get(name)}” on n2, which ${how}.`,
        );
    }
  },
);

it(
  'keeps every session while the table has room',
  { meta: { requirement: 2, hint: 'What else removes a session in your code? Only a full table should.' } },
  () => {
    const { register, pay, retry, skipEntries } = createReplica(2 * manyCalls, { isRecorded: false });
    register('Ana');
    const result = pay('Ana', 1, 10);
    for (let client = 0; client < manyCalls; client++) register(`client ${client}`);
    skipEntries(5_000_000);
    retry(
      'Ana',
      1,
      10,
      result,
      `${manyCalls} clients have registered since, but the table is only half full.`,
    );
  },
);

it(
  'follows the rules for other logs',
  {
    meta: {
      hint: [
        'Before the last entry, which sessions should be open, and what should each one have saved?',
        'A session saves the `seq` and the result of its last executed payment, and the index of its latest entry. Only a registration opens or evicts one.',
      ],
    },
  },
  () => {
    const names = ['Ana', 'Ben', 'Cleo', 'Dev', 'Eva', 'Finn'];
    // A payment is a client's position in the order of registration, where -1 is the newest, and a `seq`.
    const choices = ['register', [0, 2], [0, 10], [0, 1], [-1, 2]] as const;
    for (const steps of shortSequences(choices, { maxLength: 4, maxPerLength: 125 })) {
      const { register, apply, ids } = startCase(2);
      let balance = 100;
      /** The open sessions, the least recently used first. */
      let open: { name: string; seq: number; result: string }[] = [];
      // The last two payments show what the steps have left in the table.
      for (const step of ['register', 'register', ...steps, [0, 2], [1, 2]] as const) {
        if (step === 'register') {
          const name = names[ids.size]!;
          register(name);
          open = [...open.slice(-1), { name, seq: 0, result: '' }];
          continue;
        }
        const [name, seq] = [[...ids.keys()].at(step[0])!, step[1]];
        const session = open.find((each) => each.name === name);
        if (session) open = [...open.filter((each) => each !== session), session];
        const isNew = session !== undefined && seq > session.seq;
        const why = !session
          ? 'That session should have been evicted.'
          : isNew
            ? 'It’s a new payment in an open session.'
            : `That session is open, and its latest seq is ${session.seq}.`;
        if (isNew) Object.assign(session, { seq, result: `paid, balance €${(balance -= 10)}` });
        const expected = seq === session?.seq ? session.result : 'rejected';
        const { result, count } = apply(name, seq, 10);
        const requirement = !session ? 3 : result === 'rejected' && count === 0 && ids.size > 2 ? 2 : 1;
        assertRequirement(
          requirement,
          count <= (isNew ? 1 : 0),
          `${name}’s seq ${seq} caused an extra payment of €10. ${why}`,
        );
        assertRequirement(
          requirement,
          result === expected,
          `${name}’s seq ${seq} got “${result}” instead of “${expected}”. ${why}`,
        );
      }
    }
  },
);
