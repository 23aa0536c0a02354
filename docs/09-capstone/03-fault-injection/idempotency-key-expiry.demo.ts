import { bandsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import { balanceOf, referenceBank } from '../../../src/systems/bank/reference.ts';
import { toBankMachine } from '../../../src/systems/bank/components.ts';
import { feeRules } from '../../../src/systems/bank/fees.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { BankSnapshot as Bank } from '../../../src/systems/bank/types.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './idempotency-key-expiry.demo.json' with { type: 'json' };

const time = [0, 165] as const;
const machine = toBankMachine(referenceBank, feeRules);
const latency = 10;
/** The payment reaches the bank. */
const paidAt = 30;
const payment = 'a3 on day 1: Ana pays 40.00 to Ben';

/** A retry arrives after an end-of-day job has deleted the bank's deduplication records. */
export default {
  title: 'A retry after the end of the day',
  description:
    'Ana has €100, and sends a €40 transfer with an idempotency key. The response is lost, so she retries with the same key. Meanwhile, the bank starts a new business day.',
  time,
  fault: {
    label: 'Ana retries',
    instruction: 'Drag the retry to a time at which Ana is charged only once.',
    sign: 'event',
    on: 'Ana',
    start: 105,
    from: 45,
    to: 115,
    step: 5,
  },
  seedVariation: 'In those runs, the new day starts 10 to 90 ms after the first request.',
  precomputed,
  play({ at, isFixed, seed }) {
    const newDayAt = paidAt + (seed === 0 ? 40 : 10 + seededRandom(seed).integer(81));
    // BEGIN DISPLAYED CODE
    function newDay(bank: Bank) {
      let records = {};
      if (isFixed) records = bank.records;
      return { ...bank, records };
    }
    // END DISPLAYED CODE
    const apply = (bank: Bank, line: string): Bank => {
      const { state } = machine.apply(bank, line);
      return line.startsWith('day') ? newDay(state) : state;
    };
    const setup = ['a1 on day 1: open Ana', 'b1 on day 1: open Ben', 'a2 on day 1: deposit 100.00 to Ana'];
    let bank = setup.reduce(apply, machine.initial);
    const states = [{ at: time[0] as Time, bank }];
    const log = [
      { at: paidAt, line: payment },
      { at: newDayAt, line: 'day 2' },
      { at: at + latency, line: payment },
    ];
    for (const { at, line } of log.toSorted((one, other) => one.at - other.at)) {
      bank = apply(bank, line);
      states.push({ at, bank });
    }
    const euros = (each: Bank) => balanceOf(each.accounts, 'Ana') / 100;
    const isPaidTwice = euros(bank) < 60;
    return {
      isBroken: isPaidTwice,
      headline: isPaidTwice ? 'Ana is charged twice.' : 'Ana is charged once.',
      why: isPaidTwice
        ? 'The bank deleted its record of the key when the new day started, so the retry looked like a new transfer.'
        : at + latency < newDayAt
          ? 'The retry arrived before the new day, so the bank still had the key and returned the stored result.'
          : 'The bank kept the key into the new day, so it returned the stored result.',
      draw() {
        const keys = states.map(({ at, bank }): LaneChange => {
          if ('a3' in bank.records) return [at, 'key stored'];
          return [at, bank.today > 1 ? { words: 'key deleted', tone: 'wrong' } : undefined];
        });
        const balances = states.map(({ at, bank }): LaneChange => [
          at,
          { words: `€${euros(bank)}`, tone: euros(bank) < 60 ? 'wrong' : undefined },
        ]);
        return {
          lanes: [
            {
              name: 'Ana',
              moments: [{ at: newDayAt, words: 'new day' }],
              bands: bandsFrom(time, [
                [paidAt - latency, { words: 'waits', isPending: true }],
                [at + 2 * latency, 'done'],
              ]),
            },
            { name: 'Bank', bands: bandsFrom(time, keys) },
            { name: 'Balance', bands: bandsFrom(time, balances) },
          ],
          messages: [
            { from: 'Ana', to: 'Bank', at: [paidAt - latency, paidAt], words: 'pay' },
            { from: 'Bank', to: 'Ana', at: [paidAt, paidAt + latency], isReply: true, isLost: true },
            { from: 'Ana', to: 'Bank', at: [at, at + latency], words: 'retry' },
            { from: 'Bank', to: 'Ana', at: [at + latency, at + 2 * latency], isReply: true },
          ],
        };
      },
    };
  },
} satisfies Demo;
