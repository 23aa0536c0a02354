import { assertRequirement, checkTwoInstances, manyCalls, recordStep, shortSequences } from '#suite';
import { it } from 'vitest';
import { Bank, type Result } from '#exercise/state-machines/deduplicate-payments';

const format = (result: Result | null) =>
  result ? `“${result.outcome}, balance €${result.balance}”` : `\`${String(result)}\``;

/** A bank at which Ana has this much. Each of her payments goes to Ben, and is €50 by default. */
function createBank(euros: number, amountOf = (_sequenceNumber: number) => 50) {
  const bank = new Bank();
  bank.deposit('Ana', euros);
  recordStep(`Ana has €${euros}`);
  const originals = new Map<string, string>();
  // Not read from the bank, which would then agree with its own bugs.
  let balance = euros;

  function send(sequenceNumber: number, device: string, from = 'Ana') {
    const name = `${sequenceNumber} from Ana’s ${device}`;
    const amount = amountOf(sequenceNumber);
    const [ana, ben] = [bank.balanceOf(from), bank.balanceOf('Ben')];
    const payment = { clientId: `Ana’s ${device}`, sequenceNumber, from, to: 'Ben', euros: amount };
    const result = bank.receive(payment);
    recordStep(
      `Payment ${name} arrives${amount === 50 ? '' : `, for €${amount}`}${from === 'Ana' ? '' : `, to be paid from ${from}`}: ${format(result)}`,
    );
    return { name, result, amount, debited: ana - bank.balanceOf(from), moved: bank.balanceOf('Ben') - ben };
  }

  return {
    bank,
    salary() {
      bank.deposit('Ana', 1_000);
      balance += 1_000;
      recordStep('Ana’s salary of €1000 arrives');
    },
    sendNew(sequenceNumber: number, device = 'phone') {
      const { name, result, amount, moved } = send(sequenceNumber, device);
      const owed = balance >= amount ? amount : 0;
      balance -= owed;
      const expected = format({ outcome: owed ? 'paid' : 'rejected', balance });
      assertRequirement(
        1,
        moved === owed,
        `Payment ${name} is new, so Ben should get €${owed}, but he got €${moved}.`,
      );
      assertRequirement(
        1,
        format(result) === expected,
        `Payment ${name} is new, so she should get ${expected}, but she got ${format(result)}.`,
      );
      originals.set(name, expected);
    },
    retry(sequenceNumber: number, device = 'phone') {
      const { name, result, debited, moved } = send(sequenceNumber, device);
      const original = originals.get(name)!;
      assertRequirement(
        2,
        moved === 0,
        original.includes('paid')
          ? `Ben was paid twice for payment ${name}.`
          : `Payment ${name} was rejected, so she paid Ben in cash. Then its retry sent him €${moved} as well.`,
      );
      assertRequirement(
        2,
        format(result) === original,
        `Ana has two results for payment ${sequenceNumber}: first ${original}, and then ${format(result)} for its retry.`,
      );
      assertRequirement(2, debited === 0, `The retry of payment ${name} changed her balance.`);
    },
    sendDelayed(sequenceNumber: number, from = 'Ana', device = 'phone') {
      const { name, result, debited, moved } = send(sequenceNumber, device, from);
      assertRequirement(
        3,
        moved === 0,
        `Payment ${name} arrived after a later one, and sent Ben €${moved} that she no longer expects to pay.`,
      );
      assertRequirement(
        3,
        result === null,
        `Nobody is waiting for payment ${name} any more, so it should get \`null\`, but it got ${format(result)}.`,
      );
      assertRequirement(
        3,
        debited === 0,
        `Payment ${name} arrived after a later one, and changed her balance.`,
      );
    },
  };
}

it(
  'executes each new payment',
  {
    meta: {
      requirement: 1,
      hint: [
        'Ana can pay Ben the same amount twice. What tells that from a retry?',
        'Return `this.execute(payment)` for a client’s first payment, and for every higher sequence number.',
      ],
    },
  },
  () =>
    checkTwoInstances('bank', () => {
      const { sendNew } = createBank(130);
      for (const sequenceNumber of [1, 2, 3]) sendNew(sequenceNumber);
    }),
);

it(
  'gives a retry the original result, and pays once',
  {
    meta: {
      requirement: 2,
      hint: [
        'What does the bank need in order to respond to a retry without executing it?',
        'Add a `Map` from each client ID to its latest sequence number and result, with `get` and `set`. Update it after every `execute`.',
      ],
    },
  },
  () => {
    const { sendNew, retry, salary } = createBank(100);
    sendNew(1);
    retry(1);
    sendNew(2);
    salary();
    retry(2);
    retry(2);
  },
);

it(
  'rejects the retry of a rejected payment, even if Ana now has the money',
  {
    meta: {
      requirement: 2,
      hint: [
        'What does your bank remember about a payment that it rejected?',
        'Store the sequence number and the result whatever the outcome is.',
      ],
    },
  },
  () => {
    const { sendNew, retry, salary } = createBank(30);
    sendNew(1);
    salary();
    retry(1);
    sendNew(2);
  },
);

it(
  'ignores a delayed request',
  {
    meta: {
      requirement: 3,
      hint: [
        'How does this request’s number compare with the latest one from its client?',
        'Return `null` for a lower number, whatever the latest outcome was, and leave what’s stored as it is.',
      ],
    },
  },
  () => {
    const { sendNew, retry, sendDelayed, salary } = createBank(130);
    sendNew(1);
    sendNew(2);
    sendDelayed(1);
    retry(2);
    sendNew(3);
    salary();
    sendDelayed(2);
    retry(3);
  },
);

it(
  'moves on when a client gives up on a payment that never arrived',
  {
    meta: {
      requirement: 1,
      hint: [
        'Payments 1 and 3 to 9 were held up in the network. Are 2 and 10 new? And are the others, when they finally arrive?',
        'Compare the sequence number with the highest one so far. Don’t expect it to be exactly one higher.',
      ],
    },
  },
  () => {
    const { sendNew, retry, sendDelayed } = createBank(500);
    sendNew(2);
    sendNew(10);
    for (const late of [9, 5, 2, 1]) sendDelayed(late);
    retry(10);
  },
);

it(
  'keeps each client’s sequence numbers apart',
  {
    meta: {
      requirement: 1,
      hint: [
        'Ana’s laptop doesn’t know how far her phone has counted. Whose number do you compare with?',
        'Store one sequence number and result for each `clientId`, not for each account or for the whole bank.',
      ],
    },
  },
  () => {
    const { sendNew, retry, sendDelayed } = createBank(500);
    sendNew(1);
    sendNew(1, 'laptop');
    retry(1);
    sendNew(2);
    sendNew(3);
    sendNew(2, 'laptop');
    sendDelayed(1);
    retry(2, 'laptop');
    retry(3);
  },
);

it(
  'ignores a delayed request, whichever account it pays from',
  {
    meta: {
      requirement: 3,
      hint: [
        'Ana’s phone can pay from either of her accounts. Does it count their payments separately?',
        'A client has one sequence of numbers, so look up the latest one by `clientId` alone.',
      ],
    },
  },
  () => {
    const { bank, sendNew, sendDelayed } = createBank(500);
    bank.deposit('Ana’s savings', 500);
    sendNew(2);
    sendDelayed(1, 'Ana’s savings');
  },
);

it(
  'recognizes a retry after many other clients have paid',
  {
    meta: {
      requirement: 2,
      hint: ['How late can a retry arrive?', 'There’s no limit, so never remove a client’s latest result.'],
    },
  },
  () => {
    const { bank, sendNew, retry } = createBank(500);
    sendNew(1);
    bank.deposit('Cleo', manyCalls);
    for (let client = 1; client <= manyCalls; client++)
      bank.receive({ clientId: `till ${client}`, sequenceNumber: 1, from: 'Cleo', to: 'Dev', euros: 1 });
    recordStep(`${manyCalls} other clients each send a payment`);
    retry(1);
  },
);

it(
  'handles two clients’ requests in any order',
  {
    meta: {
      hint: [
        'Go through these steps by hand. What has your bank stored for this client when the last request arrives?',
        'Keep one sequence number and result under each `clientId`, and replace both only for a higher number.',
      ],
    },
  },
  () => {
    // Joined without a separator, phone 1's payment 11 looks like phone 11's payment 1.
    const requests = ['phone 1', 'phone 11'].flatMap((device) =>
      [1, 2, 11].map((number) => ({ device, number })),
    );
    for (const steps of shortSequences([...requests, 'salary' as const], {
      maxLength: 5,
      maxPerLength: 343,
    })) {
      const { sendNew, retry, sendDelayed, salary } = createBank(120, (number) => 10 * number);
      const highest = new Map<string, number>();
      for (const step of steps) {
        if (step === 'salary') {
          salary();
          continue;
        }
        const { device, number } = step;
        const latest = highest.get(device) ?? 0;
        if (number > latest) sendNew(number, device);
        else if (number === latest) retry(number, device);
        else sendDelayed(number, 'Ana', device);
        highest.set(device, Math.max(latest, number));
      }
    }
  },
);
