import {
  assertRequirement,
  clearHistory,
  createProcess,
  forEachFault,
  manyCalls,
  nameLastStep,
  recordFault,
  recordStep,
  reloadSolution,
  shortSequences,
  skipSleeps,
  type InjectedFault,
} from '#suite';
import { assert, beforeEach, it } from 'vitest';
import { CdcRelay, type TransactionEnd, type Write } from '#exercise/beyond-the-log/outbox-relay';

// A solution can wait before it retries.
beforeEach(() => skipSleeps());

type Entry = Write | TransactionEnd;

/** `logOf` assigns the positions. */
const write = (txId: number, row: string, table = 'outbox'): Entry => ({
  type: 'write',
  position: 0,
  txId,
  table,
  row,
});
const update = (txId: number) => write(txId, 'a new balance', 'account');
const commit = (txId: number): Entry => ({ type: 'commit', position: 0, txId });
const rollback = (txId: number): Entry => ({ type: 'rollback', position: 0, txId });
const logOf = (entries: Entry[]) => entries.map((entry, index) => ({ ...entry, position: index + 1 }));

/** The entries of transactions 2, 3 and so on. */
const repeat = (count: number, entriesOf: (txId: number) => Entry[]) =>
  Array.from({ length: count }, (_, index) => entriesOf(index + 2)).flat();

function describeEntry(entry: Entry): string {
  const action =
    entry.type === 'write'
      ? `writes “${entry.row}” to \`${entry.table}\``
      : { commit: 'commits', rollback: 'rolls back' }[entry.type];
  return `Entry ${entry.position}: transaction ${entry.txId} ${action}`;
}

/** In a long log, only the last few entries explain a failure. */
function omitEarlierSteps(): void {
  clearHistory();
  recordStep('(Earlier steps are left out)');
}

/** A database with this log, a broker, and a relay that resumes from its checkpoint after each crash. */
function createBank(entries: Entry[], checkpoint = 0) {
  const log = logOf(entries);
  /** Event → the entry at which it was first published. */
  const received = new Map<string, number>();
  let resumedAt = checkpoint + 1;
  /** The last entry that the current relay has received. */
  let position = checkpoint;
  let callCount = 0;
  /** The first call after which a crash would lose a row, the position of that row, and where the loss shows. */
  let unsafeCall: { call: number; row: number; end: number } | undefined;

  function findUnsafeCall(saved: number): typeof unsafeCall {
    for (const entry of log.slice(checkpoint, Math.max(0, saved))) {
      if (entry.type !== 'write' || entry.table !== 'outbox' || received.has(entry.row)) continue;
      const end = log.find(({ type, txId }) => type === 'commit' && txId === entry.txId);
      if (end) return { call: callCount, row: entry.position, end: Math.max(end.position, position) };
    }
    return undefined;
  }

  const committedRows = (end: number) => {
    const rowsByTx = new Map<number, string[]>();
    return log.slice(0, end).flatMap((entry) => {
      const rows = rowsByTx.get(entry.txId) ?? [];
      if (entry.type === 'write' && entry.table === 'outbox') rowsByTx.set(entry.txId, [...rows, entry.row]);
      return entry.type === 'commit' ? [rows] : [];
    });
  };

  const relay = createProcess(
    (connect) =>
      new (reloadSolution({ CdcRelay }).CdcRelay)(
        connect('slot', {
          saveCheckpoint(saved: number) {
            assert(
              Number.isInteger(saved) && saved <= position,
              `The relay has read up to entry ${position}, so ${saved} can’t be its checkpoint.`,
            );
            nameLastStep(`resumed at entry ${saved + 1}`);
            callCount++;
            unsafeCall ??= findUnsafeCall(saved);
            if (saved < checkpoint) recordStep(`The log is already deleted up to entry ${checkpoint}`);
            checkpoint = Math.max(checkpoint, saved);
          },
        }),
        connect('broker', {
          publish(event: string) {
            nameLastStep(event);
            callCount++;
            if (!received.has(event)) received.set(event, position);
          },
        }),
      ),
  );

  function restart(): void {
    recordFault(`The relay restarts, and resumes at entry ${checkpoint + 1}`);
    relay.restart();
    position = checkpoint;
    resumedAt = checkpoint + 1;
  }

  return {
    restart,
    events: () => [...received.keys()],
    unsafeCall: () => unsafeCall,
    retained: () => position - checkpoint,
    async readUpTo(end = log.length, fault?: InjectedFault) {
      while (position < end) {
        const entry = log[position++]!;
        let hasReturned = false;
        await relay.run(
          describeEntry(entry),
          async (instance) => {
            if (entry.type === 'write' && entry.table === 'outbox') nameLastStep(entry.row);
            await instance.onEntry({ ...entry });
            hasReturned = true;
          },
          fault,
        );
        if (!hasReturned) restart();
      }
    },
    checkEvents() {
      for (const [event, readUpTo] of received)
        assert(
          committedRows(readUpTo).flat().includes(event),
          `The shop received “${event}”, which at that point wasn’t a committed row of \`outbox\`.`,
        );
      const transactions = committedRows(log.length);
      for (const event of transactions.flat().filter((row) => !received.has(row))) {
        const at = log.findIndex((entry) => entry.type === 'write' && entry.row === event) + 1;
        const why =
          at < resumedAt ? ` Its row is entry ${at}, and the relay resumed at entry ${resumedAt}.` : '';
        assert.fail(`“${event}” was committed, but the shop never received it.${why}`);
      }
      const commitOrderOf = (event: string) => transactions.findIndex((rows) => rows.includes(event));
      const events = [...received.keys()];
      for (const [index, event] of events.slice(1).entries())
        assert(
          commitOrderOf(events[index]!) <= commitOrderOf(event),
          `The shop received “${events[index]}” before “${event}”, which was committed first.`,
        );
    },
  };
}

async function checkRetention(entries: Entry[]): Promise<void> {
  const bank = createBank(entries);
  for (let end = 1; end <= entries.length; end++) {
    if (bank.retained() === 94) omitEarlierSteps();
    if (end === 120) bank.restart();
    await bank.readUpTo(end);
    assert(
      bank.retained() < 100,
      `The disk is filling up: every transaction is short, but at entry ${end}, the checkpoint is still ${end - bank.retained()}.`,
    );
  }
  bank.checkEvents();
}

/** Ana’s transaction begins first, and commits last. */
const example = [write(1, 'Ana paid'), write(2, 'Ben paid'), commit(2), commit(1)];

/**
 * Several open transactions with several rows. The one with the lowest ID isn’t the first to write a row, and it commits
 * when no other one holds the checkpoint back.
 */
const busyLog = [
  update(1),
  write(2, 'Ana paid'),
  write(3, 'Ben paid'),
  write(1, 'Mia paid'),
  write(2, 'Ana got a receipt'),
  write(4, 'Tom paid'),
  commit(3),
  rollback(4),
  commit(2),
  write(5, 'Eve paid'),
  commit(5),
  write(1, 'Mia got a receipt'),
  commit(1),
];

it(
  'publishes committed outbox rows in commit order',
  {
    meta: {
      requirement: 1,
      hint: [
        'When you read a write, do you know yet whether its transaction will commit?',
        'Buffer the `outbox` rows of each transaction. Publish them at its commit, and discard them at its rollback.',
      ],
    },
  },
  async () => {
    const bank = createBank(busyLog);
    await bank.readUpTo();
    bank.checkEvents();
  },
);

it(
  'loses no event of a transaction that is open during a restart',
  {
    meta: {
      requirement: 2,
      hint: [
        'Where is “Ana paid” when the relay restarts, and where does the new relay begin to read?',
        'The checkpoint must stay before every row that exists only in the relay’s memory.',
      ],
    },
  },
  async () => {
    const bank = createBank(example);
    await bank.readUpTo(3);
    bank.restart();
    await bank.readUpTo();
    bank.checkEvents();
  },
);

it(
  'loses no event after a crash at any point',
  {
    meta: {
      requirement: 2,
      hint: [
        'Find CRASH in the list. Which unpublished row is at or before the checkpoint?',
        'Publish first. Then save the position before the oldest row of any transaction that is still open.',
      ],
    },
  },
  () =>
    forEachFault('crash', async (crash) => {
      const bank = createBank(busyLog);
      await bank.readUpTo(busyLog.length, crash);
      bank.checkEvents();
    }),
);

it(
  'loses no event after a crash at any point of a long log',
  {
    meta: {
      requirement: 2,
      hint: [
        'Find the checkpoint just before CRASH. Which unpublished row is at or before it?',
        'However rarely you save it, publish first, and stay before the first row of every open transaction.',
      ],
    },
  },
  async () => {
    // A relay that saves its checkpoint rarely never does so in a short log. The rounds differ in length, so that
    // its checkpoints fall on different entries of `busyLog`.
    const entries = Array.from({ length: 100 }, (_, round) => [
      ...busyLog.map((entry) => ({
        ...entry,
        txId: entry.txId + 10 * round,
        ...(entry.type === 'write' && entry.table === 'outbox' && { row: `${entry.row} (day ${round + 1})` }),
      })),
      ...repeat(round % 3, (txId) => [update(txId + 4 + 10 * round), commit(txId + 4 + 10 * round)]),
    ]).flat();
    // Trying a crash at each call would take too long, so a first run finds the one that matters.
    const firstRun = createBank(entries);
    await firstRun.readUpTo();
    const unsafe = firstRun.unsafeCall();
    if (!unsafe) return;

    const crash: InjectedFault = { kind: 'crash', call: unsafe.call, wasReached: false };
    const bank = createBank(entries.slice(0, unsafe.end));
    await bank.readUpTo(unsafe.row - 1, crash);
    omitEarlierSteps();
    await bank.readUpTo(unsafe.end, crash);
    bank.checkEvents();
  },
);

it(
  'loses no event after a call that throws',
  {
    meta: {
      requirement: 2,
      hint: [
        'Find the call that throws. What would make the relay try that event again?',
        'A restart would. Let the error propagate, and don’t save a checkpoint after it.',
      ],
    },
  },
  () =>
    forEachFault('error', async (error) => {
      const bank = createBank(busyLog);
      await bank.readUpTo(busyLog.length, error);
      bank.checkEvents();
    }),
);

it(
  'keeps the order of a transaction’s rows, even if a call fails',
  {
    meta: {
      requirement: 1,
      hint: [
        'Can the second row reach the broker although the first one hasn’t?',
        'Publish the rows one at a time, oldest first, and wait for each. Concurrent calls can fail or arrive in any order.',
      ],
    },
  },
  async () => {
    const [opened, credited] = ['Account opened', 'Account credited'];
    const entries = [write(1, opened), write(1, credited), commit(1)];
    async function check(fault?: InjectedFault) {
      const bank = createBank(entries);
      await bank.readUpTo(entries.length, fault);
      bank.checkEvents();
      assert(
        bank.events()[0] === opened,
        `The shop received “${credited}” before “${opened}”, which was written first.`,
      );
    }
    await check();
    await forEachFault('error', check);
  },
);

it(
  'advances the checkpoint while transactions always overlap',
  {
    meta: {
      requirement: 3,
      hint: [
        'Some transaction is always open here. Which entries would a restart really need?',
        'Only those from the oldest buffered row onward. Save the position before that row.',
      ],
    },
  },
  () =>
    checkRetention([
      write(1, 'Payment 1'),
      ...repeat(120, (txId) => [write(txId, `Payment ${txId}`), commit(txId - 1)]),
    ]),
);

it(
  'advances the checkpoint while only other tables are written',
  {
    meta: {
      requirement: 3,
      hint: [
        'These transactions publish nothing. Does your checkpoint still move?',
        'Save it at the end of every transaction. If nothing is buffered, it’s the current position.',
      ],
    },
  },
  () =>
    checkRetention([write(1, 'Ana paid'), commit(1), ...repeat(120, (txId) => [update(txId), commit(txId)])]),
);

it(
  'advances the checkpoint past rollbacks',
  {
    meta: {
      requirement: 3,
      hint: [
        'These transactions will never commit. What still holds the checkpoint back?',
        'At a rollback, forget the transaction and save the checkpoint, as you do at a commit.',
      ],
    },
  },
  () => checkRetention(repeat(120, (txId) => [write(txId, `Payment ${txId}`), rollback(txId)])),
);

it(
  'loses no event of a transaction that stays open for many entries',
  {
    meta: {
      requirement: 2,
      hint: [
        'Can a transaction still commit, however old it is?',
        'It can, so its rows stay in the buffer and hold the checkpoint back until it ends. The limit of 100 entries is only for short transactions.',
      ],
    },
  },
  async () => {
    const others = repeat(manyCalls, (txId) => [update(txId), commit(txId)]);
    const bulkImport = Array.from({ length: manyCalls }, (_, index) => write(999, `Import ${index + 1}`));
    const entries = [write(1, 'Ana paid'), ...bulkImport, rollback(999), ...others, commit(1)];
    const bank = createBank(entries);
    await bank.readUpTo(entries.length - 1);
    bank.restart();
    await bank.readUpTo();
    bank.checkEvents();
  },
);

it(
  'advances the checkpoint when each transaction has ten entries',
  {
    meta: {
      requirement: 3,
      hint: 'How many entries can pass between two of your checkpoints? The limit is on entries, and not on transactions or events.',
    },
  },
  () =>
    checkRetention(
      repeat(11, (txId) => [
        write(txId, `Payment ${txId}`),
        ...repeat(8, () => [update(txId)]),
        commit(txId),
      ]),
    ),
);

it(
  'loses no event after short sequences of entries and a restart',
  {
    meta: {
      requirement: 2,
      hint: 'Which buffered row is the oldest at each step? Keep the rows in the log’s order, and the checkpoint before all of them. `sort()` without a comparison function puts 100 before 99.',
    },
  },
  async () => {
    // The two open rows are entries 99 and 100, which are in the opposite order as text, and by transaction ID.
    const deleted = repeat(49, (txId) => [update(txId), commit(txId)]);
    const start = [...deleted, write(52, 'Ana paid'), write(51, 'Ben paid')];
    const choices = [
      [write(52, 'Ana got a receipt')],
      [commit(52)],
      [rollback(51)],
      [update(53), commit(53)],
    ];
    for (const steps of shortSequences(choices, { maxLength: 2, maxPerLength: 16 })) {
      const entries = [...start];
      const isOpen = (txId: number) =>
        !entries.some((entry) => entry.txId === txId && entry.type !== 'write');
      for (const entry of new Set(steps.flat())) if (isOpen(entry.txId)) entries.push(entry);
      const bank = createBank([...entries, ...[51, 52].filter(isOpen).map(commit)], deleted.length);
      recordStep(`The relay resumes at entry ${deleted.length + 1}`);
      await bank.readUpTo(entries.length);
      bank.restart();
      await bank.readUpTo();
      bank.checkEvents();
      assertRequirement(
        1,
        bank.events().find((event) => event.startsWith('Ana')) === 'Ana paid',
        'The shop received “Ana got a receipt” before “Ana paid”, which was written first.',
      );
    }
  },
);
