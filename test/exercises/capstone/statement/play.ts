import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

type Entry = Parameters<typeof Answer.take>[1][number];

/**
 * Feeds a growing audit trail to the view. Entries are redelivered but never early, because buffering early
 * entries is optional.
 */
export const play: StatefulTest<typeof Answer> = {
  // The receiver's state is private to the solution, so it isn't compared.
  observables: { take: ({ position, day, lines }: Answer.View) => ({ position, day, lines }) },
  turns: 50,
  begin({ newView, statementOf, take }, draw) {
    const names = ['cash', 'Ana', 'Ben', '__proto__', 'constructor', '17'];
    let trail: readonly Entry[] = Array.from({ length: draw.pick([120, 0, 0]) }, (_, nth) => ({
      position: nth + 1,
      day: 1,
      order: `${nth + 1}`,
      rule: 1,
      postings: [
        { account: `c${nth}`, cents: 40 },
        { account: 'cash', cents: -40 },
      ],
    }));
    let view = take(newView, trail);
    statementOf(view, 'cash', 1);
    return (draw) => {
      const kind = draw.kind(['write', 'wait', 'read']);
      const to = draw.pick([...names, `c${draw.integer(200)}`]);
      const from = draw.pick(names.filter((name) => name !== to));
      const day = trail.at(-1)?.day ?? 1;
      if (kind === 'read') return void statementOf(view, to, draw.near(day, draw.integer(day)));
      const cents = draw.pick([1, 40]);
      const entry = {
        position: trail.length + 1,
        day: day + (kind === 'wait' ? draw.pick([1, 40]) : 0),
        order: `${trail.length + 1}`,
        rule: 1,
        postings: [
          { account: from, cents: -cents },
          { account: to, cents },
        ],
      };
      trail = [...trail, entry];
      view = take(view, trail.slice(-1 - draw.integer(3)));
    };
  },
};
