import { failRequirement, manyCalls } from '#suite';
import { it } from 'vitest';
import { OrderLog } from '#exercise/operations/group-commit';

type Event = 'order' | 'sync finishes' | 'sync fails' | 'rush';

const customers = ['Ana', 'Ben', 'Cleo', 'Dev', 'Eva', 'Fay', 'Gus'];

/**
 * Runs the events against a fake disk, and then finishes every sync. It checks the rules of the task after each event.
 * An event that ends a sync is skipped if none is running.
 */
async function run(events: readonly Event[]): Promise<void> {
  const history: string[] = [];
  // The fakes don't throw an assertion, because the solution would take it for a failed sync.
  let problem: Parameters<typeof failRequirement> | undefined;
  const report = (requirement: number | undefined, sentence: string) =>
    (problem ??= [requirement, [sentence, ...history.slice(-30)].join('\n')]);

  const arrived: string[] = [];
  const written = new Map<string, number>();
  const acknowledged = new Set<string>();
  let onDisk = 0;
  let running: { covers: number; finish(): void; fail(error: Error): void } | undefined;
  let [syncs, calls, hasFailed, hasStopped] = [0, 0, false, false];

  const log = new OrderLog(
    {
      write(order) {
        calls++;
        if (!events.includes('rush')) history.push(`${order}’s order is written`);
        if (written.has(order)) report(1, `${order}’s order is in the log twice.`);
        else written.set(order, written.size);
      },
      sync: () =>
        new Promise((finish, fail) => {
          calls++;
          history.push(`Sync ${++syncs} starts`);
          if (running)
            report(3, `Sync ${syncs} starts while another is running, so the orders don’t share one.`);
          running = { covers: written.size, finish, fail };
        }),
    },
    {
      acknowledge(order) {
        calls++;
        if (arrived.length < manyCalls) history.push(`${order}’s order is acknowledged`);
        const next = arrived[acknowledged.size];
        if (acknowledged.has(order)) report(1, `${order} gets two confirmations for one order.`);
        else if ((written.get(order) ?? Infinity) >= onDisk)
          report(
            hasFailed ? 4 : 1,
            hasFailed
              ? `${order}’s order is acknowledged after a failed sync, which can have lost part of the log.`
              : `A power failure now would lose ${order}’s acknowledged order: no sync that started after its write has finished.`,
          );
        else if (order !== next)
          report(1, `${order}’s order is acknowledged before ${next}’s, which came first.`);
        acknowledged.add(order);
      },
      stop() {
        calls++;
        history.push('The server begins to stop');
        if (!hasFailed) report(4, 'The shop goes down, although no sync has failed.');
        hasStopped = true;
      },
    },
  );

  function order(): void {
    const name = customers[arrived.length] ?? `Customer ${arrived.length + 1}`;
    arrived.push(name);
    log.append(name);
  }

  async function perform(event: Event): Promise<void> {
    if (event === 'order') {
      history.push(`${customers[arrived.length]} orders`);
      order();
    } else if (event === 'rush') {
      history.push(`${manyCalls} more customers order`);
      for (let count = 0; count < manyCalls; count++) order();
    } else if (running) {
      const { covers, finish, fail } = running;
      running = undefined;
      history.push(`Sync ${syncs} ${event === 'sync fails' ? 'fails' : 'finishes'}`);
      if (event === 'sync fails') hasFailed = true;
      if (!hasFailed) onDisk = covers;
      if (event === 'sync fails') fail(new Error('EIO: i/o error, fsync'));
      else finish();
    }
    // Lets the solution continue after its `await`s, until it has nothing left to do.
    for (let seen = -1; seen !== calls && problem === undefined;) {
      seen = calls;
      for (let turn = 0; turn < 20; turn++) await undefined;
    }
    const next = arrived[acknowledged.size];
    if (!hasFailed && next !== undefined) {
      if (acknowledged.size < onDisk)
        report(
          undefined,
          `${next} gets no confirmation, although the order is on disk since sync ${running ? syncs - 1 : syncs} finished.`,
        );
      else if (!running)
        report(
          2,
          `${next} waits until someone else orders, maybe all night: the order isn’t on disk, and no sync is running.`,
        );
      else if (event === 'sync finishes' && running.covers < arrived.length)
        report(
          3,
          `${arrived[running.covers]} waits for an extra sync: the order had arrived, but wasn’t written before sync ${syncs} started.`,
        );
    }
    if (problem) failRequirement(...problem);
  }

  for (const event of events) await perform(event);
  for (let round = 0; round < 3; round++) await perform('sync finishes');
  if (hasFailed && !hasStopped)
    report(4, 'The server keeps running with a log that might have a hole in it.');
  if (problem) failRequirement(...problem);
}

it(
  'acknowledges an order after its sync',
  {
    meta: {
      requirement: 1,
      hint: [
        'Does each order get a write, then a sync, and then an acknowledgment?',
        'Call `write` before the sync starts, `await` the sync, and reset `isSyncing` when nothing is left to sync.',
      ],
    },
  },
  () => run(['order', 'sync finishes', 'order']),
);

it(
  'gives an order that arrives during a sync the next one',
  {
    meta: {
      hint: [
        'Ben’s order is written while sync 1 is running. Does that sync cover it? If not, what starts sync 2?',
        'Take the batch out of `waiting` before the `await`, and acknowledge only that. Repeat while `waiting` isn’t empty.',
      ],
    },
  },
  () => run(['order', 'order']),
);

it(
  'lets all waiting orders share one sync',
  {
    meta: {
      requirement: 3,
      hint: [
        'Which orders are on disk when sync 2 finishes? And can `append` start a sync between two of yours?',
        'Each batch is everything that’s waiting, however much. Keep `isSyncing` true until `waiting` is empty.',
      ],
    },
  },
  async () => {
    await run(['order', 'order', 'order', 'sync finishes', 'order', 'order', 'sync finishes', 'order']);
    await run(['order', 'rush']);
  },
);

it(
  'stops the server when a sync fails',
  {
    meta: {
      requirement: 4,
      hint: [
        'What does a second sync prove, if Linux has already marked the pages as written?',
        'In the `catch`, call `this.server.stop()` and return without acknowledging anything.',
      ],
    },
  },
  async () => {
    await run(['order', 'sync fails']);
    await run(['order', 'order', 'sync fails']);
  },
);

it(
  'acknowledges no order that arrives while the server is stopping',
  {
    meta: {
      requirement: 4,
      hint: [
        'What does `append` do with the next order after the failure?',
        'Remember that a sync has failed, and never start another one.',
      ],
    },
  },
  () => run(['order', 'sync fails', 'order']),
);

it(
  'keeps every rule in each sequence of up to six orders and sync results',
  {
    meta: {
      hint: [
        'Follow the list with your code. What are `waiting` and `isSyncing` after each step?',
        'Treat the second and third sync exactly like the first: one loop that takes a batch, syncs and acknowledges.',
      ],
    },
  },
  async () => {
    let sequences: Event[][] = [['order']];
    for (let length = 2; length <= 6; length++) {
      sequences = sequences.flatMap((events) =>
        (['order', 'sync finishes', 'sync fails'] as const).map((event) => [...events, event]),
      );
      for (const events of sequences) await run(events);
    }
  },
);
