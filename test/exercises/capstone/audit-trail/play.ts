import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

type Accounts = Parameters<typeof Answer.entryOf>[4];

const accountsOf = (balances: ReadonlyMap<string, number>): Accounts =>
  Object.fromEntries([...balances].map(([name, balance]) => [name, { status: 'open', balance }]));

/** Generates transfers, and sometimes tampers with the audit trail. Some runs start with 300 entries. */
export const play: StatefulTest<typeof Answer> = {
  observables: {
    entryOf: (entry: Answer.Entry | null) =>
      entry && {
        ...entry,
        postings: entry.postings.toSorted((one, other) => (one.account < other.account ? -1 : 1)),
      },
    // Only the position is compared, because the wording is up to the solution.
    findFlaw: (flaw: string | null) => /^Position \d+(?=: \S)/.exec(flaw ?? '')?.[0] ?? flaw,
  },
  turns: 40,
  begin({ balancesIn, entryOf, findFlaw }, draw) {
    const others = Array.from({ length: draw.pick([300, 1, 1]) }, (_, nth) => `c${nth}`);
    let trail: readonly Answer.Entry[] = others.map((account, nth) => ({
      position: nth + 1,
      day: 9,
      order: `${nth + 1}`,
      rule: 1,
      postings: [
        { account, cents: 40 },
        { account: 'cash', cents: -40 },
      ],
    }));
    let balances: ReadonlyMap<string, number> = new Map([
      ...['fees', 'Ana', '__proto__', 'constructor', '17'].map((name) => [name, 0] as const),
      ...others.map((name) => [name, 40] as const),
    ]);

    return (draw) => {
      const [from, to] = [draw.pick([...balances.keys()]), draw.pick([...balances.keys()])];
      const cents = Math.max(0, draw.near(balances.get(from)));
      if (draw.kind(['pay', 'forge']) === 'pay') {
        const after = new Map(balances);
        // Any difference is a deposit or a withdrawal.
        after.set(from, Math.max(0, balances.get(from)! - cents));
        after.set(to, after.get(to)! + draw.pick([cents, 40, 3_000_000_000]));
        const [position, day] = [trail.length + 1, trail.at(-1)!.day + draw.integer(2)];
        const order = { id: `${position}`, day: 1, command: { kind: 'transfer', from, to, cents } } as const;
        const entry = entryOf(position, day, order, 1, accountsOf(balances), accountsOf(after));
        if (entry) trail = [...trail, entry];
        balances = after;
        return void balancesIn(trail);
      }
      const at = draw.integer(trail.length);
      const entry = trail[at]!;
      const [first, ...rest] = entry.postings;
      const forged = draw.pick([
        entry,
        { ...entry, position: draw.near(entry.position) },
        { ...entry, day: draw.near(entry.day) },
        { ...entry, order: draw.pick([draw.pick(trail), trail[Math.max(0, at - 1)]!]).order },
        { ...entry, postings: [{ ...first!, cents: first!.cents + draw.pick([1, 0.5]) }, ...rest] },
        {
          ...entry,
          postings: [
            { account: from, cents: -cents },
            { account: to, cents },
          ],
        },
      ]);
      findFlaw(draw.chance(0.1) ? trail.toSpliced(at, 1) : trail.with(at, forged));
    };
  },
};
