import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

type Saves = readonly Answer.Save[];

const write = (saved: Answer.Saved, saves: Saves): Answer.Saved =>
  saves.reduce((now, { fields }) => ({ ...now, ...fields }), saved);

/**
 * Describes what happens to a payment if the process crashes after these saves and the record is redelivered.
 */
function fateAfter(saves: Saves, saved: Answer.Saved, all: Saves, record: Answer.PaymentRecord): string {
  const now = write(saved, saves);
  const balanceIn = ({ balances }: Answer.Saved) => balances[record.account];
  if (now.settled.includes(record.paymentId))
    return balanceIn(now) === balanceIn(write(saved, all)) ? 'safe' : 'settled, but never made';
  if (balanceIn(now) !== balanceIn(saved)) return 'made twice';
  return now.offsets[record.partition] === saved.offsets[record.partition] ? 'safe' : 'forgotten';
}

export const play: StatefulTest<typeof Answer> = {
  observables: {
    onRecord(saves: Saves, saved: Answer.Saved, record: Answer.PaymentRecord) {
      const { offsets, balances, settled } = write(saved, saves);
      const { account } = record;
      const [before, now] = [new Set(saved.settled), new Set(settled)];
      const fates = saves.slice(1).map((_, at) => fateAfter(saves.slice(0, at + 1), saved, saves, record));
      return {
        offsets,
        // An account with a zero balance may be omitted.
        balances: { ...balances, [account]: balances[account] ?? 0 },
        // The order of the settled payments is unspecified.
        'newly settled': [...now].filter((id) => !before.has(id)),
        'settled and now forgotten': [...before].filter((id) => !now.has(id)),
        'after a crash between two saves, the payment': fates.find((fate) => fate !== 'safe') ?? 'safe',
      };
    },
  },
  turns: 30,
  begin({ onRecord, resumeAt }, draw) {
    // About half of the runs start with 120 settled payments.
    const log = Array.from({ length: draw.pick([0, 120]) }, (_, at): Answer.PaymentRecord => ({
      partition: at,
      offset: 4,
      paymentId: `p${at}`,
      account: `c${at}`,
      cents: 500,
    }));
    let saved: Answer.Saved = {
      offsets: Object.fromEntries(log.map(({ partition }) => [partition, 5])),
      balances: Object.fromEntries(log.map(({ account, cents }) => [account, cents])),
      settled: log.map(({ paymentId }) => paymentId),
    };
    return (draw) => {
      const partition = draw.integer(draw.pick([3, 120]));
      const from = resumeAt(saved, partition);
      const kind = draw.kind(['new', 'sent again', 'delivered again']);
      let next = log.find((record) => record.partition === partition && record.offset >= from);
      if (!next) {
        const account = `c${draw.integer(draw.pick([3, 120]))}`;
        const has = saved.balances[account] ?? 0;
        const cents = draw.pick([1, 500, -has, -has - 1]);
        const payment = { paymentId: `p${draw.integer(1_000_000)}`, account, cents };
        const again = kind === 'sent again' && log.length > 0 ? draw.pick(log) : payment;
        next = { ...again, partition, offset: from + draw.pick([0, 0, 5]) };
        log.push(next);
      }
      const saves = onRecord(saved, kind === 'delivered again' ? draw.pick(log) : next);
      // The process may crash after the first save.
      saved = write(saved, draw.chance(0.1) ? saves.slice(0, 1) : saves);
    };
  },
};
