import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

const write = (saved: Answer.Saved, { fields }: Answer.Save): Answer.Saved => ({ ...saved, ...fields });
const isSame = (one: unknown, other: unknown) => JSON.stringify(one) === JSON.stringify(other);

/** The final saved state, and whether a restart could recover after each intermediate save. */
function saves(
  saved: Answer.Saved,
  { writes, readFrom }: Answer.Taken,
  isTorn: (before: Answer.Saved, after: Answer.Saved) => boolean,
) {
  let now = saved;
  let isSafe = true;
  for (const each of writes) {
    const next = write(now, each);
    isSafe &&= !isTorn(now, next);
    now = next;
  }
  return { ...now, readFrom, 'a crash between two saves does no harm': isSafe };
}

/** Reads a store's events in batches, with crashes and restarts between any two saves. */
export const play: StatefulTest<typeof Answer> = {
  observables: {
    take: (taken: Answer.Taken, saved: Answer.Saved) =>
      saves(
        saved,
        taken,
        (before, after) => before.checkpoint === after.checkpoint && !isSame(before.rows, after.rows),
      ),
    // The code version may be saved last: until then, a restart begins the rebuild again.
    start: (taken: Answer.Taken, saved: Answer.Saved, code: number) =>
      saves(saved, taken, (before, after) => before.code === code && !isSame(before, after)),
  },
  turns: 60,
  begin({ take, start }, draw) {
    const users = draw.pick([3, 300]);
    const log: Answer.RecordedEvent[] = [];
    let saved: Answer.Saved = { code: 4, checkpoint: 0, rows: {} };
    let readFrom = 1;
    return (draw) => {
      while (log.length < readFrom + 50) {
        const user = `u${draw.integer(users)}`;
        const type = draw.kind(['UserCreated', 'UserMoved', 'OrderPaid', 'UserDeleted', 'OrderShipped']);
        const data = {
          user,
          address: draw.pick(['Rome', 'Ulm']),
          order: log.length,
          cents: draw.pick([5, 2_199, 3_000_000_000]),
        };
        log.push({ position: log.length + 1, event: { type, data } as Answer.Event });
      }
      const kind = draw.kind(['reads on', 'reads again', 'misses an event', 'ends']);
      const from = Math.max(0, readFrom - 1 - (kind === 'reads again' ? draw.integer(4) : 0));
      const batch = log.slice(from, from + draw.pick([1, 2, 3, 40]));
      if (kind === 'misses an event') batch.splice(draw.integer(batch.length), 1);
      const code = saved.code + (draw.chance(0.1) ? draw.pick([-1, 1]) : 0);
      const taken = kind === 'ends' ? start(saved, code) : take(saved, batch);
      saved = taken.writes.reduce(write, saved);
      ({ readFrom } = taken);
    };
  },
};
