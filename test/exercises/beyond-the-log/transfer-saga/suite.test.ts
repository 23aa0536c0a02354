import {
  assertRequirement,
  clearHistory,
  createProcess,
  dependentTest,
  forEachFault,
  nameLastStep,
  recordFault,
  recordStep,
  reloadSolution,
  shortSequences,
  skipSleeps,
  type InjectedFault,
} from '#suite';
import { assert, beforeEach, it } from 'vitest';
import { Coordinator, type Outcome, type Transfer } from '#exercise/beyond-the-log/transfer-saga';

// A solution can wait before it retries.
beforeEach(() => skipSleeps());

/** Dora's account is closed. The others start with €100. */
const shardOf: Record<string, string> = { Ana: 'Berlin', Cem: 'Berlin', Ben: 'Paris', Dora: 'Paris' };
const toBen: Transfer = { id: 't1', from: 'Ana', to: 'Ben', euros: 30 };
const toDora: Transfer = { ...toBen, to: 'Dora' };
const tooMuch: Transfer = { ...toBen, euros: 130 };

/** The calls to the shards from the 1-based number `from` on time out, `count` times. */
interface Outage {
  readonly from: number;
  readonly count: number;
  readonly lost: 'request' | 'response';
}

function createBank(outage?: Outage) {
  const balances = new Map(['Ana', 'Ben', 'Cem'].map((account) => [account, 100]));
  const outcomes = new Map<string, Outcome>();
  const saved = new Map<string, Transfer>();
  let stepCount = 0;
  /** The one that a wrong balance violates, if it isn't the test's own. */
  let requirement: number | undefined;
  clearHistory();
  recordStep('Ana and Cem in Berlin, and Ben in Paris, have €100 each. Dora’s account in Paris is closed');

  const describe = (amounts: Map<string, number>) =>
    [...amounts].map(([account, euros]) => `${account} €${euros}`).join(', ');
  const surplus = () => [...balances.values()].reduce((sum, euros) => sum + euros, -300);

  function execute(stepId: string, account: string, change: number, explain = recordStep): Outcome {
    nameLastStep('the balances');
    const shard = shardOf[account];
    const recorded = outcomes.get(`${shard} ${stepId}`);
    if (recorded) {
      explain(`${shard} has seen that step ID, and only repeats '${recorded}'`);
      return recorded;
    }
    const balance = balances.get(account);
    const outcome = balance === undefined || balance + change < 0 ? 'rejected' : 'done';
    if (outcome === 'done') balances.set(account, balance! + change);
    else explain(`${shard} rejects that`);
    outcomes.set(`${shard} ${stepId}`, outcome);
    assertRequirement(
      requirement,
      surplus() <= 0,
      `The bank has created €${surplus()} from nothing, and ${account} can already spend it. The balances are: ${describe(balances)}.`,
    );
    return outcome;
  }

  function send(stepId: string, account: string, change: number): Outcome {
    assert(
      ++stepCount < 40 + (outage?.count ?? 0),
      'The transfer never ends: the coordinator keeps sending steps, although the shards have responded.',
    );
    if (!outage || stepCount < outage.from || stepCount >= outage.from + outage.count)
      return execute(stepId, account, change);
    const lost =
      outage.lost === 'request'
        ? 'the request'
        : `${shardOf[account]}’s response, '${execute(stepId, account, change, () => {})}',`;
    recordFault(`That times out, because ${lost} is lost`);
    return 'timeout';
  }

  const coordinator = createProcess(
    (connect) =>
      new (reloadSolution({ Coordinator }).Coordinator)(
        connect('shards', {
          debit: (stepId: string, account: string, euros: number) => send(stepId, account, -euros),
          credit: (stepId: string, account: string, euros: number) => send(stepId, account, euros),
        }),
        connect('store', {
          save: (transfer: Transfer) => void saved.set(transfer.id, transfer),
          delete: (transferId: string) => void saved.delete(transferId),
          readAll: () => [...saved.values()],
        }),
      ),
    { faultRequirement: 4 },
  );

  return {
    stepCount: () => stepCount,
    setRequirement: (position?: number) => void (requirement = position),
    startOutage: (count: number) => void (outage = { from: stepCount + 1, count, lost: 'request' }),
    transfer: (transfers: Transfer[], fault?: InjectedFault) =>
      coordinator.run(
        transfers.map(({ from, to, euros }) => `${from} sends ${to} €${euros}`).join(', while '),
        (instance) => Promise.all(transfers.map((transfer) => instance.transfer({ ...transfer }))),
        fault,
      ),
    recover(fault?: InjectedFault) {
      coordinator.restart();
      return coordinator.run(
        { text: 'The coordinator restarts, and recovers', isKey: true },
        (instance) => instance.recover(),
        fault,
      );
    },
    /** Each alternative is a list of the transfers that have taken effect. */
    check(...alternatives: Transfer[][]) {
      const actual = describe(balances);
      assertRequirement(
        requirement,
        surplus() === 0,
        `€${-surplus()} has vanished. The balances are: ${actual}.`,
      );
      const allowed = alternatives.map((transfers) => {
        const expected = new Map([...balances.keys()].map((account) => [account, 100]));
        for (const { from, to, euros } of transfers)
          expected.set(from, expected.get(from)! - euros).set(to, expected.get(to)! + euros);
        return describe(expected);
      });
      assertRequirement(
        requirement,
        allowed.includes(actual),
        `The balances should be ${allowed[0]}, but they are ${actual}.`,
      );
    },
  };
}

/** One transfer of each kind, with the transfers that take effect if it runs to its end. */
const cases: [Transfer, Transfer[]][] = [
  [toBen, [toBen]],
  [toDora, []],
  [tooMuch, []],
];

it(
  'moves the money, unless the debit is rejected',
  {
    meta: {
      requirement: 1,
      hint: [
        'Which of the two steps can go first without creating money, and does the other always follow?',
        'Debit the sender, and credit the recipient only if that returns `done`.',
      ],
    },
  },
  async () => {
    const bank = createBank();
    await bank.transfer([toBen]);
    bank.check([toBen]);
    await bank.transfer([{ ...tooMuch, id: 't2' }]);
    bank.check([toBen]);
  },
);

it(
  'executes every step of several transfers',
  {
    meta: {
      requirement: 1,
      hint: [
        'Find the step that a shard took for a duplicate. Which earlier step had the same ID?',
        'Build each step’s ID from the transfer’s ID and the name of the step.',
      ],
    },
  },
  async () => {
    const bank = createBank();
    const transfers = [toBen, { ...toBen, id: 't2' }, { ...toBen, id: 't3', to: 'Cem' }];
    for (const transfer of transfers) await bank.transfer([transfer]);
    bank.check(transfers);
  },
);

it(
  'refunds the sender when the credit is rejected',
  {
    meta: {
      requirement: 2,
      hint: [
        'The debit is committed and can’t be rolled back. Which new step reverses it, and does Berlin see it as new?',
        'Credit the sender, with a step ID that differs from both the debit’s and the credit’s.',
      ],
    },
  },
  async () => {
    const bank = createBank();
    await bank.transfer([toDora]);
    bank.check([]);
    await bank.transfer([{ ...toDora, id: 't2', from: 'Ben' }]);
    bank.check([]);
  },
);

it(
  'runs several transfers concurrently',
  {
    meta: {
      requirement: 1,
      hint: 'Another transfer can start at every `await`. Do two transfers share a field of the coordinator?',
    },
  },
  async () => {
    const bank = createBank();
    const toCem = { id: 't2', from: 'Ben', to: 'Cem', euros: 5 };
    await bank.transfer([toBen, toCem, { id: 't3', from: 'Cem', to: 'Dora', euros: 20 }]);
    bank.check([toBen, toCem]);
  },
);

it(
  'finishes when any step times out',
  {
    meta: {
      requirement: 3,
      hint: [
        'After the timeout, does the coordinator know whether the step was executed? How can it find out safely?',
        'Resend the step with the same ID until the outcome isn’t `timeout`. That goes for the refund too.',
      ],
    },
  },
  async () => {
    for (const [transfer, completed] of cases)
      for (const from of [1, 2, 3])
        for (const lost of ['response', 'request'] as const) {
          const bank = createBank({ from, count: 1, lost });
          await bank.transfer([transfer]);
          bank.check(completed);
        }
  },
);

it(
  'finishes after a long outage',
  {
    meta: {
      requirement: 3,
      hint: 'The shard timed out 120 times in a row. Does the coordinator know more after the last timeout than after the first? Don’t limit the retries.',
    },
  },
  async () => {
    for (const [transfer, completed] of cases)
      for (const from of [1, 2, 3]) {
        const bank = createBank({ from, count: 120, lost: from === 3 ? 'request' : 'response' });
        await bank.transfer([transfer]);
        bank.check(completed);
      }
  },
);

it(
  'after a crash at any point, loses and creates no money',
  {
    meta: {
      requirement: 4,
      hint: [
        'Find CRASH in the list. What does the store say about the transfer at that moment?',
        'Save the transfer before its first step, and delete it only after its last.',
        'In `recover`, run each saved transfer again, with the same step IDs. The shards ignore what they’ve already executed.',
      ],
    },
  },
  async () => {
    for (const [transfer, completed] of cases)
      await forEachFault('crash', async (crash) => {
        const bank = createBank();
        await bank.transfer([transfer], crash);
        await bank.recover();
        bank.check(completed, []);
      });
  },
);

dependentTest(
  'recovers two transfers, despite a timeout and a second crash',
  {
    meta: {
      requirement: 4,
      hint: 'Recovery can crash and time out too. Does it treat every saved transfer as carefully as a new one, with the same step IDs?',
    },
  },
  async () => {
    for (const from of [1, 3, 5])
      await forEachFault('crash', (secondCrash) =>
        forEachFault('crash', async (crash) => {
          const bank = createBank({ from, count: 1, lost: 'request' });
          await bank.transfer([toBen, { id: 't2', from: 'Cem', to: 'Dora', euros: 20 }], crash);
          await bank.recover(secondCrash);
          await bank.recover();
          bank.check([toBen], []);
        }),
      );
  },
);

it(
  'recovers the other transfers after one that is rejected',
  {
    meta: {
      requirement: 4,
      hint: 'Two transfers were in the store. What does `recover` do with the second after a step of the first is rejected? It has to finish each one.',
    },
  },
  async () => {
    const next = { id: 't2', from: 'Cem', to: 'Ben', euros: 20 };
    for (const rejected of [tooMuch, toDora])
      await forEachFault('crash', async (crash) => {
        const bank = createBank();
        await bank.transfer([rejected, next], crash);
        await bank.recover();
        bank.check([next], []);
      });
  },
);

it(
  'executes a new transfer after a restart',
  {
    meta: {
      requirement: 4,
      hint: 'The shards remember step IDs from before the restart. Can a new step get one of those? Derive it from the transfer’s ID.',
    },
  },
  async () => {
    const bank = createBank();
    const next = { ...toBen, id: 't2' };
    await bank.transfer([toBen]);
    await bank.recover();
    await bank.transfer([next]);
    bank.check([toBen, next]);
  },
);

it(
  'doesn’t resume a finished transfer',
  {
    meta: {
      requirement: 4,
      hint: 'How does `recover` tell a finished transfer from an interrupted one? Delete a transfer at its end, however it ends, and in `recover` too.',
    },
  },
  async () => {
    for (const [transfer, completed] of cases)
      await forEachFault('crash', async (crash) => {
        const bank = createBank();
        await bank.transfer([transfer], crash);
        if (crash.wasReached) await bank.recover();
        const before = bank.stepCount();
        await bank.recover();
        bank.check(completed, []);
        assert(
          bank.stepCount() === before,
          'Ana’s transfer had finished, but the last restart sent its steps again. With years of transfers, recovery would take hours.',
        );
      });
  },
);

it(
  'keeps the rules for short sequences of transfers and a restart',
  {
    meta: {
      hint: 'Which step is missing, or was taken for a duplicate? Each needs an ID of its own, whatever the accounts are. Join the transfer’s ID and the name of the step with a separator.',
    },
  },
  async () => {
    const choices = [
      toDora,
      { ...toBen, to: 'Ana' },
      { ...toBen, to: 'Cem', euros: 100 },
      { ...toBen, from: 'Cem', to: 'Ana', euros: 101 },
    ];
    for (const steps of shortSequences(choices, { maxLength: 2, maxPerLength: 16 })) {
      const bank = createBank();
      const completed: Transfer[] = [];
      const balanceOf = (account: string) =>
        completed.reduce(
          (sum, { from, to, euros }) => sum + (to === account ? euros : 0) - (from === account ? euros : 0),
          100,
        );
      for (const [index, step] of [...steps, ...steps].entries()) {
        if (index === steps.length) await bank.recover();
        const hasFunds = step.euros <= balanceOf(step.from);
        // A transfer to oneself can only lose or create money, which the task forbids above its list.
        bank.setRequirement(step.from === step.to ? undefined : hasFunds && step === toDora ? 2 : 1);
        await bank.transfer([{ ...step, id: index === 0 ? 't1' : `t1${index}` }]).catch((error: unknown) => {
          // A coordinator can reject a transfer to the sender's own account, as long as it loses no money.
          if (step.from !== step.to || (error instanceof Error && error.name === 'AssertionError'))
            throw error;
        });
        if (hasFunds && step !== toDora) completed.push(step);
        bank.check(completed);
      }
    }
  },
);

it(
  'finishes two transfers of one sender when it recovers during an outage',
  {
    meta: {
      requirement: 4,
      hint: 'Does `recover` treat each saved transfer like a new one? Retry its steps without a limit, and delete it at its end.',
    },
  },
  () =>
    forEachFault('crash', async (crash) => {
      const bank = createBank();
      await bank.transfer([toBen, { ...toDora, id: 't11' }], crash);
      bank.startOutage(12);
      await bank.recover();
      bank.check([toBen], []);
      const before = bank.stepCount();
      await bank.recover();
      assert(
        bank.stepCount() === before,
        '`recover` had returned, but the next restart sent steps of Ana’s transfers again.',
      );
    }),
);
