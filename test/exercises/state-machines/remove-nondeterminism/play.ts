import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

type Applied = ReturnType<typeof Answer.apply>;

export const play: StatefulTest<typeof Answer> = {
  observables: {
    // Releasing a free seat may be called `released` or `not-yours`.
    apply: ({ bookings, outcome }: Applied, before: Answer.Bookings, { kind, seat, at }: Answer.Input) => ({
      bookings,
      outcome: kind === 'release' && !(before[seat] && before[seat].until > at) ? 'released' : outcome,
    }),
  },
  turns: 40,
  begin({ apply, report }, draw) {
    let now = Date.UTC(2026, 10, 24, 12);
    // About half of the runs start with 120 holds.
    const holds = Array.from({ length: draw.pick([0, 120]) }, (_, at) => [
      `A${at}`,
      { id: `old ${at}`, holder: draw.pick(['ana', 'bo']), until: now + 1 + 4_000 * at },
    ]);
    let bookings = Object.fromEntries(holds) as Answer.Bookings;
    return (draw) => {
      const kind = draw.kind(['hold', 'release', 'report']);
      if (kind === 'report') {
        report(bookings);
        return;
      }
      now += draw.integer(1_000);
      const seat = `${draw.pick(['A', 'a'])}${draw.integer(draw.pick([4, 120]))}`;
      const holder = draw.pick(['ana', 'bo', bookings[seat]?.holder ?? 'cy']);
      const id = `h${draw.integer(1_000_000)}`;
      // Sometimes jumps ahead to the moment when a hold expires.
      const isLater = draw.chance(0.1);
      const until = Object.values(bookings).map((hold) => hold.until);
      const at = isLater ? Math.max(now, draw.near(until)) : now;
      const after = apply(bookings, { kind, seat, holder, at, id });
      if (!isLater) ({ bookings } = after);
    };
  },
};
