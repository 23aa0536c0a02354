import {
  applyText,
  bankProperties,
  checkSeedInSteps,
  createBank,
  nextFeeRules,
  type BankComponents,
  type BankProperty,
  type FailingRun,
} from '#course/bank';
import {
  assertRequirement,
  copyWithClasses,
  dependentTest,
  failRun,
  longHistory,
  recordStep,
  rerunSeedHint,
  runLink,
  seeds,
  shortSequences,
} from '#suite';
import { assert, it, type TestContext } from 'vitest';
import * as exported from '#exercise/capstone/fault-injection';

const exercise = 'capstone/fault-injection';
// A solution from version 1.0 has no `restoreBank`, so that can't be imported by name.
const solution = { ...exported.components, ...exported } as unknown as BankComponents;

const euros = (cents: number) => `${cents < 0 ? '−' : ''}€${(Math.abs(cents) / 100).toFixed(2)}`;

/** A bank without a cluster, in which Ana has €100. */
function openBank() {
  let bank = createBank();
  /** @param expected null allows any response */
  function send(text: string, expected: string | null = 'done', requirement?: number): void {
    const response = applyText(solution, bank, text, nextFeeRules);
    recordStep(`“${text}” returns \`${response}\``);
    assertRequirement(
      requirement,
      expected === null || response === expected,
      `The client that sent “${text}” was told “${response}” instead of “${expected}”.`,
    );
  }
  function expectBalance(name: string, cents: number, why: string, requirement?: number): void {
    const balance = bank.accounts.get(name)?.balance ?? 0;
    assertRequirement(
      requirement,
      balance === cents,
      `${name} has ${euros(balance)} instead of ${euros(cents)}. ${why}`,
    );
  }
  function restart(): void {
    recordStep('The server restarts from a snapshot');
    const snapshot = copyWithClasses(bank) as typeof bank;
    bank = solution.restoreBank ? createBank() : snapshot;
    solution.restoreBank?.(bank, snapshot);
  }
  ['a1 on day 1: open Ana', 'b1 on day 1: open Ben', 'a2 on day 1: deposit 100.00 to Ana'].forEach((text) =>
    send(text),
  );
  return { bank, send, expectBalance, restart };
}

it(
  'executes requests under the current fee rule',
  {
    meta: {
      requirement: 2,
      hint: 'The starter code passes this test. Which of your changes affects a fee or a response? The bank must use the rule that the last `fee-rule` command named.',
    },
  },
  () => {
    const { send, expectBalance } = openBank();
    send('fee rule 2');
    send('a3 on day 1: Ana pays 40.00 to Ben');
    send('b2 on day 1: withdraw 40.01 from Ben', 'insufficient-funds');
    expectBalance('Ana', 59_60, 'Under rule 2, her transfer costs one percent.');
    send('fee rule 1');
    send('a4 on day 1: Ana pays 40.00 to Ben');
    expectBalance('Ana', 19_60, 'Under rule 1, her second transfer is free.');
    send('day 2');
    send('day 2', 'done', 1);
  },
);

it(
  'recognizes a retry on the next day',
  {
    meta: {
      requirement: 1,
      hint: 'Which record should stop the retry, and what happens to it when the day starts? Leave expiry to `startDay`.',
    },
  },
  () => {
    const { send, expectBalance } = openBank();
    send('a3 on day 1: Ana pays 40.00 to Ben');
    send('day 2');
    send('a3 on day 1: Ana pays 40.00 to Ben');
    expectBalance('Ana', 60_00, 'She paid Ben €40 once, and then retried.');
  },
);

/** Lets the event loop run, so that the page sees that the tests are still running. */
const yieldToEventLoop = () => new Promise((done) => setTimeout(done));

async function findFailingRun(): Promise<(FailingRun & { seed: number }) | null> {
  for (const seed of seeds(20)) {
    const run = checkSeedInSteps(solution, seed);
    for (let step = run.next(); ; step = run.next()) {
      await yieldToEventLoop();
      if (step.done && step.value) return { ...step.value, seed };
      if (step.done) break;
    }
  }
  return null;
}

const oneAtATime = 'This invariant is checked once no other test fails.';
const untested = new Set(bankProperties);

/** The diagram has only the leader's bank, so it can't show a replay, a restored bank or two that differ. */
const undrawn: readonly BankProperty[] = ['release', 'recovery', 'execution'];

/** The tests below share one search. The test of the violated property reports its result. */
let search: ReturnType<typeof findFailingRun> | undefined;

function checkProperties(...properties: BankProperty[]) {
  for (const property of properties) untested.delete(property);
  return async ({ skip }: TestContext) => {
    const failure = await (search ??= findFailingRun());
    if (failure === null) return;
    const { property, report, scenario, seed } = failure;
    skip(!properties.includes(property), oneAtATime);
    const link = undrawn.includes(property) ? [] : [runLink(exercise, scenario)];
    failRun({ ...failure, message: [report, rerunSeedHint(exercise, seed), ...link].join('\n') });
  };
}

dependentTest(
  'executes each request once, despite faults',
  {
    meta: {
      requirement: 1,
      hint: [
        'Follow both attempts through the shrunk run. Which record should have stopped the second, and what happened to it in between?',
        'Only `startDay` knows which idempotency records have expired. Leave them, and the day, to it.',
      ],
    },
  },
  checkProperties('idempotency'),
);

dependentTest(
  'records every cent in the audit trail, despite faults',
  {
    meta: {
      requirement: 3,
      hint: [
        'Compare what the request did, and when, with what `appendEntry` is told. Is a request always executed on the day on which it was created?',
        'Date the entry with `bank.today`, and take the balances before and after `handleRequest`.',
      ],
    },
  },
  checkProperties('audit-trail'),
);

dependentTest(
  'keeps the statements up to date, despite faults',
  {
    meta: {
      requirement: 4,
      hint: [
        'The read model can’t skip an entry. What does it receive if it polls for one after midnight?',
        '`entriesAfter` must return every entry after `position`, whatever its day.',
      ],
    },
  },
  checkProperties('statement'),
);

dependentTest(
  'keeps every cent in the right account, in this release and the next',
  {
    meta: {
      requirement: 2,
      hint: 'Which fee rule did the log choose last, and which does the bank use? Check every line that sets `feeRule` or reads `rules`.',
    },
  },
  checkProperties('balances', 'release'),
);

dependentTest(
  'recovers the whole bank after a crash',
  {
    meta: {
      requirement: 2,
      hint: [
        'Shrinking couldn’t remove the crash. Which of your functions runs only after one?',
        'A server doesn’t replay the entries that its snapshot covers, so `restoreBank` must restore every field of the bank.',
      ],
    },
  },
  checkProperties('recovery'),
);

dependentTest(
  'gets the same result on every server',
  {
    meta: {
      requirement: 2,
      hint: 'Servers apply a command at different times, and again after a crash. Does your code throw, or use anything besides its arguments?',
    },
  },
  checkProperties('execution'),
);

dependentTest(
  'behaves like a single bank, and responds once the faults stop',
  {
    meta: {
      hint: 'Is all of your state in `bank`, and does the report point to your Raft server? Open the diagram, and find the first step at which two servers differ, or follow the request that is still waiting.',
    },
  },
  checkProperties('raft', 'liveness'),
);

// The violation of a property without a test would only skip the others.
if (untested.size > 0) throw new Error(`Add a test for these properties: ${[...untested].join(', ')}.`);

it(
  'lets a new read model catch up years later',
  {
    meta: {
      requirement: 4,
      hint: 'How far behind can a read model be? Keep the whole trail, and send it from the requested position.',
    },
  },
  () => {
    const { bank, send } = openBank();
    const [first] = bank.trail;
    while (bank.trail.length < longHistory)
      bank.trail.push({ ...first!, position: bank.trail.length + 1, key: `c${bank.trail.length}` });
    recordStep(`The trail grows to ${longHistory} entries`);
    send('day 3650');
    send('a3 on day 3650: deposit 1.00 to Ana');
    // A response can have more entries than needed, or only the next few.
    for (const position of [0, 500, longHistory])
      assert(
        solution.entriesAfter(bank, position).some((entry) => entry.position === position + 1),
        `A read model at position ${position} is stuck for good, because the bank doesn’t send it entry ${position + 1}.`,
      );
  },
);

it(
  'keeps the rules for short sequences of days, fee rules and restarts',
  {
    meta: {
      hint: 'After which step is a field of the bank wrong? Leave the day and the records to `startDay`, take every fee from `rules`, and restore each field as it is in the snapshot.',
    },
  },
  () => {
    // The simulated runs never choose a rule of the next release.
    const choices = [{ rule: 1 }, { rule: 2 }, { rule: 3 }, { day: 4 }, { day: 5 }, 'restart'] as const;
    for (const steps of shortSequences(choices, { maxLength: 3, maxPerLength: 216 })) {
      const { send, expectBalance, restart } = openBank();
      let [today, rule] = [1, 1];
      send('a3 on day 1: Ana pays 40.00 to Ben', 'done', 1);
      for (const step of steps) {
        if (step === 'restart') restart();
        else if ('rule' in step) {
          send(`fee rule ${step.rule}`, 'done', 2);
          rule = step.rule;
        } else {
          // The task gives no response for a day that has passed.
          send(`day ${step.day}`, step.day < today ? null : 'done', 1);
          today = Math.max(today, step.day);
        }
      }
      send('a3 on day 1: Ana pays 40.00 to Ben', today > 4 ? 'expired' : 'done', 1);
      expectBalance('Ana', 60_00, 'She paid Ben €40 once, and then retried.', 1);
      send(`a4 on day ${today}: Ana pays 40.00 to Ben`, 'done', 1);
      const fee = nextFeeRules.get(rule)!(40_00);
      expectBalance('Ana', 20_00 - fee, `Under rule ${rule}, her second transfer costs ${euros(fee)}.`, 2);
    }
  },
);
