import { describe, expect, it } from 'vitest';
import { isStockCourse } from '../house-style.ts';
import { runEdited } from './run-edited.ts';

describe.runIf(isStockCourse)('edited examples in chapters 4 to 6', () => {
  it.each([
    ['04-time-and-timers/cluster-time.ts', '975', '400', 'ana receives: accepted, best is 110 by 7'],
    ['04-time-and-timers/timer-failover.ts', '900', '3000', 'm2 becomes leader'],
    ['02-event-notification/failures.ts', '500', '60000', 'Outage: shipped to Berlin at 60120 ms'],
    ['02-event-notification/failures.ts', '500', '165', 'Outage: shipped to Berlin at 220 ms'],
    ['02-event-notification/failures.ts', '500', '164', '! Error: Set restartAt between'],
    ['02-event-notification/failures.ts', '500', '600001', '! Error: Set restartAt between'],
    ['04-event-sourcing/history.ts', "'2026-03-10'", "'2026-3-10'", '! Error: Write asOf as YYYY-MM-DD'],
  ])('%s, with %s changed to %s, prints “%s”', async (path, from, to, expected) => {
    expect(await runEdited(path, [`= ${from};`, `= ${to};`])).toContain(expected);
  });

  it('waits for a fat event that is a minute late', async () => {
    const path = '03-event-carried-state-transfer/failures.ts';
    const output = await runEdited(path, ["= 'ship'", "= 'wait'"], ['by 300ms', 'by 60000ms']);
    expect(output).toContain('Delayed event: shipped to Kiel at 60130 ms');
  });

  it.each([
    ['04-time-and-timers/cluster-time.ts', 'clock', 'local'],
    ['01-commands-events-and-queries/main.ts', 'messageType', 'OrderShipped'],
    ['03-event-carried-state-transfer/failures.ts', 'onStaleCopy', 'ship'],
    ['04-event-sourcing/history.ts', 'validateIn', 'decide'],
    ['05-optimistic-concurrency-control/main.ts', 'retryStrategy', 'append-again'],
    ['06-command-sourcing/restart.ts', 'resend', 'all'],
    ['06-command-sourcing/restart.ts', 'crashAt', 'before-charge'],
    ['08-cqrs/update-modes.ts', 'updateMode', 'async'],
    ['01-transactional-outbox/main.ts', 'sender', 'every replica'],
    ['01-transactional-outbox/main.ts', 'deduplication', 'none'],
    ['02-change-data-capture/main.ts', 'strategy', 'dual-write'],
    ['03-fencing-tokens/main.ts', 'fencing', 'none'],
  ])('%s names the valid values of %s', async (path, name, value) => {
    // The initial value becomes an unused variable's, which works with or without a type annotation.
    const output = await runEdited(path, [`const ${name}`, `const ${name} = 'typo', unused`]);
    expect(output).toMatch(new RegExp(`^! Error: Set ${name} to .*'${value}'`, 'm'));
  });

  it.each([
    '01-from-raft-to-aeron-cluster/main.ts',
    '02-client-failover-and-retries/main.ts',
    '02-client-failover-and-retries/leader-only.ts',
    '03-back-pressure/main.ts',
    '04-time-and-timers/timer-failover.ts',
    '04-time-and-timers/stale-timer.ts',
    '01-commands-events-and-queries/main.ts',
    '02-event-notification/failures.ts',
    '03-event-carried-state-transfer/failures.ts',
    '01-transactional-outbox/main.ts',
    '02-change-data-capture/main.ts',
    '03-fencing-tokens/main.ts',
    '04-sagas/main.ts',
  ])('%s prints the error that ends its run, and no result', async (path) => {
    const cutShort = '((system, scenario) => runScenario(system, scenario, { budget: 2 }))(';
    expect(await runEdited(path, ['runScenario(', cutShort])).toMatch(/^! .* 2 events/);
  });
});
