import type { LaneStateBand } from '../../../src/figures/lanes/lanes.ts';
import { balanceOf, referenceBank } from '../../../src/systems/bank/reference.ts';
import { toBankMachine } from '../../../src/systems/bank/components.ts';
import { feeRules } from '../../../src/systems/bank/fees.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { BankSnapshot as Bank } from '../../../src/systems/bank/types.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './idempotency-key-expiry.demo.json' with { type: 'json' };

const time = [10, 145] as const;
const machine = toBankMachine(referenceBank, feeRules);
const latency = 10;
/** The payment from Ana’s phone reaches the bank. */
const paidAt = 30;
const payment = 'a3 on day 1: Ana pays 40.00 to Ben';

/** A retry arrives after an end-of-day job has deleted the bank's deduplication records. */
export default {
  title: 'A retry after the end of the day',
  description:
    'Ana has €100. Her phone sends a €40 transfer with idempotency key a3, and the response is lost, so she retries from her laptop. Meanwhile, the bank starts a new business day.',
  time,
  fault: {
    label: 'Laptop retries a3',
    instruction: 'Drag the retry to a time at which Ana is charged only once.',
    sign: 'event',
    on: 'laptop',
    start: 90,
    from: 35,
    to: 120,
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
    const opened = ['a1 on day 1: open Ana', 'b1 on day 1: open Ben', 'a2 on day 1: deposit 100.00 to Ana'];
    let bank = opened.reduce(apply, machine.initial);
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
    const isTwice = euros(bank) < 60;
    return {
      isBroken: isTwice,
      headline: isTwice ? 'Ana is charged twice.' : 'Ana is charged once.',
      why: isTwice
        ? 'The bank deleted its record for a3 when the new day started, so the retry looked like a new transfer.'
        : 'The bank still had its record for a3, so it returned the stored result.',
      draw: () => ({
        lanes: [
          {
            name: 'phone',
            bands: [{ from: paidAt - latency, to: time[1], words: 'waiting', isUnsure: true }],
          },
          {
            name: 'bank',
            bands: [
              ...bandsOf(states, (each) => `€${euros(each)}`, 0),
              ...bandsOf(
                states,
                ({ records, today }) => ('a3' in records ? 'a3 stored' : today > 1 ? 'a3 deleted' : ''),
                1,
              ),
            ],
          },
          {
            name: 'laptop',
            bands: [
              { from: at, to: at + 2 * latency, words: 'waiting', isUnsure: true },
              { from: at + 2 * latency, to: time[1], words: 'done', tone: 'good' },
            ],
          },
        ],
        messages: [
          { from: 'phone', to: 'bank', at: [paidAt - latency, paidAt], words: 'a3' },
          { from: 'bank', to: 'phone', at: [paidAt, paidAt + latency], isLost: true },
          { from: 'laptop', to: 'bank', at: [at, at + latency], words: 'a3' },
          { from: 'bank', to: 'laptop', at: [at + latency, at + 2 * latency] },
        ],
      }),
    };
  },
} satisfies Demo;

/** One layer of bands on the bank's lane. An empty label draws nothing. */
function bandsOf(
  states: readonly { readonly at: Time; readonly bank: Bank }[],
  label: (bank: Bank) => string,
  index: number,
): readonly LaneStateBand[] {
  const changes = states.filter(
    ({ bank }, each) => each === 0 || label(bank) !== label(states[each - 1]!.bank),
  );
  return changes.flatMap(({ at: from, bank }, each): LaneStateBand[] => {
    const words = label(bank);
    const to = changes[each + 1]?.at ?? time[1];
    const isWrong = index === 0 ? each > 1 : words.endsWith('deleted');
    const tone = isWrong ? 'wrong' : undefined;
    return words === '' || from === to ? [] : [{ from, to, words, tone, layer: { nth: index, of: 2 } }];
  });
}
