import { describe, expect, it } from 'vitest';
import { isStockCourse } from '../house-style.ts';
import { runEdited } from './run-edited.ts';

const brokenProgram = 'program: () => ({ init: () => 0, step: () => oops }),';

describe.runIf(isStockCourse)('an edited example in chapters 7 to 9', () => {
  it.each([
    ['01-durability/main.ts', "= 'fsync per order'", "= 'group-commit'", /^! .*or 'group commit'/],
    ['01-durability/main.ts', "= 'power failure'", "= 'kill'", /^! .*'kill -9' or 'power failure'/],
    ['01-durability/main.ts', 'fsyncMs = 4', 'fsyncMs = 1.5', /^! .*fsyncMs to a whole number/],
    ['02-placing-nodes/sydney.ts', '? 30', '? 140', /(ABCSS, [ABC] down: 28\d ms\s*){3}/],
    ['02-placing-nodes/three-sites.ts', '= 30', '= 60000', /A down: 12000\d ms/],
    ['03-rolling-upgrades/main.ts', 'After = 3', 'After = 0', /^! .*1, 2 or 3/],
    ['04-replica-divergence/main.ts', '= 12', '= 0.5', /^! .*digestInterval to a whole number/],
    ['06-retry-storms/main.ts', 'Ms = 0', 'Ms = 60000', /second 65: 7\d in time/],
    ['06-retry-storms/main.ts', 'Attempts = 5', 'Attempts = 0', /^! .*maxAttempts to .* 1 or more/],
    ['06-retry-storms/main.ts', 'Attempts = 5', 'Attempts = 1.1', /^! .*maxAttempts to a whole number/],
    ['06-retry-storms/main.ts', 'Attempts = 5', 'Attempts = Infinity', /second 12: 0 in time/],
    ['06-retry-storms/main.ts', 'Ms = 0', 'Ms = Infinity', /second 12: 0 in time, 0 queued\s*$/],
    ['07-quorum-loss/main.ts', '[self]', '[oops]', /^! .*oops/],
    [
      '07-quorum-loss/survivors.ts',
      'clients: undefined,',
      `invariant: undefined, ${brokenProgram}`,
      /^! .*oops/,
    ],
    ['02-holds/hotel.ts', '= 181', '= 240', /day 11, 00:00 +capture 150: REJECTED/],
    ['02-holds/hotel.ts', 'now + hours', 'now + oops', /^! .*oops/],
    ['02-holds/pump.ts', "= 'charge'", "= 'refund'", /^! .*'charge' or 'hold'/],
    ['03-reconciliation/main.ts', "= 'amount'", "= 'ID'", /^! .*'amount' or 'id'/],
    ['03-reconciliation/main.ts', "'cutoff', 100", "'cutoff', 99.5", /^! .*whole number/],
    ['04-hot-accounts/main.ts', 'syncMs = 4', 'syncMs = 0.5', /^! .*whole number/],
    ['04-hot-accounts/main.ts', 'feeRows = 1', 'feeRows = 0', /^! .*feeRows to a whole number/],
    ['04-hot-accounts/main.ts', "= 'row-locks'", "= 'single writer'", /^! .*or 'single-writer'/],
    ['05-crypto-shredding/main.ts', "= 'delete-entries'", "= 'overwrite'", /^! .*or 'delete-key'/],
    ['05-crypto-shredding/main.ts', "= 'birth-year'", "= 'Log'", /^! .*'birth-year' or 'log'/],
    ['01-replicated-ledger/main.ts', '= 20', '= 0.5', /^! .*whole number/],
    ['02-transfers-and-audit-trail/two-devices.ts', 'ana - 40_00', 'ana - oops', /^! .*oops/],
  ])('%s, with %s changed to %s, prints %s', async (path, from, to, expected) => {
    expect(await runEdited(path, [from, to])).toMatch(expected);
  });
});
