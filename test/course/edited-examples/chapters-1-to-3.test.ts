import { describe, expect, it } from 'vitest';
import { isStockCourse } from '../house-style.ts';
import { runEdited } from './run-edited.ts';

const lamport = '01-total-order-and-lamport-clocks/main.ts';
const sequencer = '02-atomic-broadcast-with-a-sequencer/main.ts';
const failover = '03-sequencer-failover/main.ts';
const queue = '04-external-ordered-queues/main.ts';
const partitions = '04-external-ordered-queues/partitions.ts';
const kafka = '05-kafka-durability/main.ts';
const quorum = '06-quorums-and-commit/main.ts';
const drills = '07-choosing-an-ordering-design/main.ts';
const election = '02-safety-liveness-and-flp/slow-network.ts';
const truncation = '04-log-replication/duplicate-request.ts';
const persistence = '06-crashes-and-persistence/main.ts';
const sessions = '08-client-sessions/pay.ts';
const reads = '09-linearizable-reads/main.ts';

describe.runIf(isStockCourse)('an edited example in chapters 1 to 3', () => {
  it.each([
    ['07-log-compaction/main.ts', 'restartAt = 640', 'restartAt = 350', /n1 has no entries/],
    [failover, 'failureAt = 202', 'failureAt = 2020', /replica-1 seq 3: \+5 → 25/],
    [partitions, 'partitions = 2', 'partitions = 0', /^! .*1 or more/],
    [partitions, 'partitions = 2', 'partitions = 1.5', /^! .*a whole number/],
    [kafka, 'Acks = 1', 'Acks = 2', /^! .*0, 1 or 'all'/],
    [quorum, "acks = 'majority'", 'acks = 3', /^! .*'majority' or 'all'/],
    [drills, 'operatorDelay = 25', 'operatorDelay = 3001', /^! .*3000 or less/m],
    [election, '[150, 300]', '[15000, 30000]', /leader after \d+ ms: n\d/],
    [truncation, "= 'always'", "= 'never'", /^! .*'always' or 'on conflict'/],
    [persistence, "= 'reply first'", "= 'reply-first'", /^! .*'reply first' or 'persist first'/],
    [reads, "= 'local'", "= 'lease'", /^! .*'local', 'log' or 'read-index'/],
    [reads, 'readAt = 230', 'readAt = 2300', /shop receives 0/],
  ])('%s, with %s changed to %s, prints %s', async (path, from, to, expected) => {
    expect(await runEdited(path, [from, to])).toMatch(expected);
  });

  it('covers the longest operator delay that it accepts', async () => {
    const output = await runEdited(
      drills,
      ['operatorDelay = 25', 'operatorDelay = 3000'],
      ['Object.entries(designs)', 'Object.entries(designs).slice(1, 2)'],
      ['Object.keys(drills)', "['crash']"],
    );
    expect(output).toMatch(/^Gating sequencer\n {2}crash: 3\d{3} ms\n$/);
  });

  it.each([lamport, sequencer, failover, queue, partitions, kafka, quorum, drills, sessions, reads])(
    '%s throws the error that ends its run',
    async (path) => {
      const output = await runEdited(path, [
        "runScenario } from '#course/sim';",
        `runScenario as original } from '#course/sim';
        const runScenario = (system, scenario) => original(system, scenario, { budget: 1 });`,
      ]);
      expect(output).toMatch(/^! .*The run did not reach/m);
    },
  );
});
