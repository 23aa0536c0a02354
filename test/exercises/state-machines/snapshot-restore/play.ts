import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

export const play: StatefulTest<typeof Answer> = {
  // Only the solution can read its own snapshot format, so results are compared through the provided `apply`.
  observables: { takeSnapshot: 'own', restore: 'own', replay: 'own', apply: 'own' },
  turns: 30,
  begin({ newLedger, apply, takeSnapshot, restore, replay }) {
    const log: Answer.Entry[] = [];
    let ledger = newLedger();
    let snapshot = takeSnapshot(ledger);
    return (draw) => {
      const kind = draw.kind(['apply', 'restart', 'replay']);
      const entries = Array.from({ length: kind === 'apply' ? draw.pick([1, 9, 60]) : 0 }, () => ({
        id: draw.integer(draw.pick([10, 1_000])),
        account: `c${draw.integer(draw.pick([3, 300]))}`,
        cents: draw.integer(200) - 100,
      }));
      const isTaken = kind !== 'restart' && draw.chance(0.3);
      const what = {
        apply: `The ledger applied entries (${entries.length})`,
        restart: 'It was restored from a new snapshot',
        replay: 'It was restored from the latest snapshot, and the whole log was replayed',
      }[kind];
      const did = isTaken ? `A snapshot was taken. ${what}` : what;
      try {
        if (kind === 'restart' || isTaken) snapshot = takeSnapshot(ledger);
        for (const entry of entries) apply(ledger, entry);
        log.push(...entries);
        if (kind === 'restart') ledger = restore(snapshot);
        if (kind === 'replay') ledger = replay(snapshot, log);
      } catch (error) {
        return [did, `the error ${String(error)}`];
      }
      const { position, balances, seen } = ledger;
      const ids = Object.fromEntries([...seen].map((id) => [id, true]));
      return [did, { position, balances: Object.fromEntries(balances), seen: ids }];
    };
  },
};
