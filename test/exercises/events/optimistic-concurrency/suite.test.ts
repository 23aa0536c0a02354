import {
  assertRequirement,
  clearHistory,
  createProcess,
  longHistory,
  nameLastStep,
  recordFault,
  recordStep,
  reloadSolution,
  shortSequences,
  skipSleeps,
} from '#suite';
import { assert, beforeEach, it } from 'vitest';
import { LampShop, type BuyResult, type LampSold } from '#exercise/events/optimistic-concurrency';

// A solution can wait before it retries.
beforeEach(() => skipSleeps());

const maxAttempts = 5;
const lamps = (count: number) => (count === 1 ? 'one lamp' : `${count} lamps`);

/** What happens to one of the solution's appends. A delayed one reaches the store after the next read. */
const appendFaults = [
  'Bob is faster',
  'request lost',
  'response lost',
  'delayed',
  'lost, and Bob buys',
] as const;
type AppendFault = (typeof appendFaults)[number];

interface Faults {
  readonly appends?: readonly AppendFault[];
  /** Another server executes this command after the solution's call with this 1-based number. */
  readonly rival?: { readonly afterCall: number; readonly commandId: string };
}

function createShop(left: number, soldEarlier: number) {
  const stock = left + soldEarlier;
  const sales: LampSold[] = [];
  const record = (causationId: string) => sales.push({ version: sales.length + 1, causationId });
  const countOf = (commandId: string) => sales.filter((sale) => sale.causationId === commandId).length;
  // These IDs begin with Ana's, so only an exact comparison tells them apart.
  const sellToOthers = (count: number) =>
    Array.from({ length: count }, () => record(`order-1${sales.length}`));
  sellToOthers(soldEarlier);
  clearHistory();
  recordStep(`The shop has ${lamps(left)} left, and its stream is at version ${soldEarlier}`);

  let faults: Faults = {};
  let [calls, appends] = [0, 0];
  let delayed: (() => unknown) | undefined;
  let wasUnchecked = false;

  function sellElsewhere(commandId: string) {
    if (sales.length >= stock || countOf(commandId) > 0) return;
    recordFault(`Another server appends a sale for ${commandId}, as version ${record(commandId)}`);
  }
  function afterCall<Result>(result: Result): Result {
    assert(++calls < 100, 'Ana is still waiting after 100 calls to the stream.');
    if (calls === faults.rival?.afterCall) sellElsewhere(faults.rival.commandId);
    return result;
  }
  function tryAppend(commandId: string, expectedVersion?: number) {
    wasUnchecked ||= expectedVersion === undefined;
    if (expectedVersion !== undefined && expectedVersion !== sales.length) return 'conflict';
    record(commandId);
    return 'appended';
  }

  const server = createProcess(
    (connect) =>
      new (reloadSolution({ LampShop }).LampShop)(
        connect('stream', {
          read() {
            const events = [...sales];
            delayed?.();
            delayed = undefined;
            return afterCall(events);
          },
          append(commandId: string, expectedVersion?: number) {
            assertRequirement(
              4,
              ++appends <= maxAttempts,
              `Ana is still waiting, and \`buy\` starts append ${appends}. It should give up after ${maxAttempts}.`,
            );
            nameLastStep(commandId);
            const fault = faults.appends?.[appends - 1];
            if (fault === 'Bob is faster' || fault === 'lost, and Bob buys') sellElsewhere(`bob-${appends}`);
            if (fault === 'delayed')
              delayed = () =>
                recordFault(`The delayed append reaches the store: ${tryAppend(commandId, expectedVersion)}`);
            const isHeld = fault === 'delayed' || fault === 'request lost' || fault === 'lost, and Bob buys';
            const outcome = isHeld ? 'not appended' : tryAppend(commandId, expectedVersion);
            const result = isHeld || fault === 'response lost' ? 'timeout' : outcome;
            (result === 'timeout' ? recordFault : recordStep)(
              `That returns '${result}'${result === 'timeout' ? ` (in the store: ${outcome})` : ''}`,
            );
            return afterCall(result as 'appended' | 'conflict' | 'timeout');
          },
        }),
        stock,
      ),
  );

  return {
    restart: () => server.restart(),
    sellToOthers,
    /** Checks every rule. Returns whether the solution made enough calls to meet the rival. */
    async buy(commandId: string, newFaults: Faults = {}): Promise<boolean> {
      [faults, calls, appends, wasUnchecked] = [newFaults, 0, 0, false];
      let result = undefined as BuyResult | undefined;
      await server.run(`Ana sends ${commandId}`, async (shop) => (result = await shop.buy(commandId)));
      recordStep(`\`buy\` returns '${result}'`);
      const bought = countOf(commandId);
      const cause = wasUnchecked
        ? ' An append had `undefined` as its expected version, so nothing was checked.'
        : '';
      assertRequirement(
        2,
        bought <= 1,
        `Ana ordered one lamp with ${commandId}, but has bought ${bought}.${cause}`,
      );
      assertRequirement(
        1,
        sales.length <= stock,
        `The shop had ${lamps(left)} left, but has sold ${sales.length - soldEarlier}.${cause}`,
      );
      if (result === 'confirmed')
        assertRequirement(
          3,
          bought === 1,
          `Ana was told 'confirmed', but the stream has no sale for ${commandId}.`,
        );
      else if (result === 'out-of-stock') {
        assertRequirement(
          3,
          bought === 0,
          `Ana was told 'out-of-stock', although ${commandId} has bought a lamp.`,
        );
        assertRequirement(
          3,
          sales.length === stock,
          `Ana was told 'out-of-stock', although the shop has ${lamps(stock - sales.length)} left.`,
        );
      } else
        assertRequirement(
          4,
          result === 'retries-exhausted' && appends === maxAttempts,
          `Ana was told '${result}' after ${appends} of the ${maxAttempts} appends that \`buy\` can try.`,
        );
      return calls >= (faults.rival?.afterCall ?? Infinity);
    },
  };
}

/** Lets another server append after the solution's first call, then in a new shop after its second, and so on. */
async function raceAtEveryCall(left: number, soldEarlier: number, commandId: string) {
  let afterCall = 1;
  while (await createShop(left, soldEarlier).buy('order-1', { rival: { afterCall, commandId } })) afterCall++;
}

it(
  'sells lamps until none is left',
  {
    meta: {
      requirement: 1,
      hint: 'Each event is one lamp. How many are left, and what is the stream’s version?',
    },
  },
  async () => {
    const shop = createShop(2, 0);
    for (const commandId of ['order-1', 'order-2', 'order-3']) await shop.buy(commandId);
  },
);

it(
  'sells only what’s left, and says so, when another server appends too',
  {
    meta: {
      requirement: 1,
      hint: [
        'An expected version claims that the decision has seen every event up to it. Which read was the stock checked against?',
        'In every attempt, read once, check the stock in those events, and append with their version.',
      ],
    },
  },
  async () => {
    await raceAtEveryCall(1, 3, 'bob-1');
    await createShop(1, 3).buy('order-1', { appends: ['Bob is faster'] });
    await raceAtEveryCall(2, 3, 'bob-1');
  },
);

it(
  'doesn’t oversell in a race for the first sale',
  {
    meta: {
      requirement: 1,
      hint: [
        'What expected version does your code pass when the stream has no last event?',
        '`sales.at(-1)?.version` is `undefined` for an empty array. Pass 0, for example with `?? 0`.',
      ],
    },
  },
  () => raceAtEveryCall(1, 0, 'bob-1'),
);

it(
  'sells one lamp when an append times out',
  {
    meta: {
      requirement: 2,
      hint: [
        'After a timeout, how can the next attempt find out whether the append worked?',
        'In every attempt, look for an event whose `causationId` is this command’s ID.',
      ],
    },
  },
  async () => {
    for (const fault of ['response lost', 'request lost', 'delayed'] as const)
      await createShop(3, 3).buy('order-1', { appends: [fault] });
    for (const afterCall of [2, 3])
      await createShop(3, 3).buy('order-1', {
        appends: ['response lost'],
        rival: { afterCall, commandId: 'bob-1' },
      });
  },
);

it(
  'sells one lamp when the client resends its command',
  {
    meta: {
      requirement: 2,
      hint: [
        'This server has seen no timeout. Where is it recorded that the command has already been executed?',
        'Search the whole stream for the command’s ID before every append, including the first.',
      ],
    },
  },
  async () => {
    const shop = createShop(4, 3);
    await shop.buy('order-1');
    await shop.buy('order-2');
    recordStep('Ana’s browser resends its first command to another server');
    shop.restart();
    await shop.buy('order-1');
    await raceAtEveryCall(3, 3, 'order-1');
  },
);

it(
  'confirms the command that took the last lamp',
  {
    meta: {
      requirement: 3,
      hint: [
        'No lamp is left, but who has the last one?',
        'Look for the command’s ID first, also after a conflict, and check the stock only if it isn’t there.',
      ],
    },
  },
  async () => {
    const shop = createShop(1, 3);
    await shop.buy('order-1', { appends: ['response lost'] });
    shop.restart();
    await shop.buy('order-1');
    // In these, the append that causes the conflict is Ana's own.
    await createShop(1, 3).buy('order-1', { appends: ['delayed'] });
    await raceAtEveryCall(1, 3, 'order-1');
  },
);

it(
  'tries five appends, and no more',
  {
    meta: {
      requirement: 4,
      hint: 'Do conflicts and timeouts both count as attempts? Count every append of this call to `buy`, and stop after `maxAttempts`.',
    },
  },
  async () => {
    for (const fault of ['Bob is faster', 'request lost'] as const)
      for (const length of [20, maxAttempts - 1])
        await createShop(50, 3).buy('order-1', { appends: Array.from({ length }, () => fault) });
    const shop = createShop(50, 3);
    const appends = Array.from({ length: 20 }, (_, at): AppendFault =>
      at % 2 ? 'Bob is faster' : 'request lost',
    );
    await shop.buy('order-1', { appends });
    await shop.buy('order-1');
  },
);

it(
  'recognizes a command after many other sales',
  {
    meta: {
      requirement: 2,
      hint: 'A client can resend a command a week later. How far back does your code look?',
    },
  },
  async () => {
    const shop = createShop(2 * longHistory, 0);
    await shop.buy('order-1');
    recordStep('Other servers sell many lamps');
    shop.sellToOthers(longHistory);
    shop.restart();
    await shop.buy('order-1');
  },
);

it(
  'sells the last lamps correctly through any mix of conflicts and timeouts',
  {
    meta: {
      hint: [
        'Does your code make the same checks after a timeout, after a conflict, after its last attempt and for a resent command?',
        'After every read, look for the command’s ID first, and then check the stock. Each call to `buy` starts over.',
      ],
    },
  },
  async () => {
    async function buyAndResend(left: number, appends: readonly AppendFault[]) {
      const shop = createShop(left, 9);
      await shop.buy('order-1', { appends });
      await shop.buy('order-1');
    }
    for (const appends of shortSequences(appendFaults, { maxLength: 2, maxPerLength: 25 }))
      for (let left = 1; left <= appends.length; left++) await buyAndResend(left, appends);
    // No later attempt finds out what became of the last one.
    const lost = Array.from({ length: maxAttempts - 1 }, (): AppendFault => 'request lost');
    for (const last of appendFaults) await buyAndResend(1, [...lost, last]);
  },
);
