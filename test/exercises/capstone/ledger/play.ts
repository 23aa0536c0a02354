import type { StatefulTest } from '#suite';
import type * as Answer from './solution.ts';

/** Uses account names such as `__proto__`, and sometimes adds 150 more accounts. */
export const play: StatefulTest<typeof Answer> = {
  turns: 80,
  begin({ post, total }, draw) {
    const names = ['fees', 'Ana', 'Ben', '__proto__', 'constructor', '17'];
    const others = Array.from({ length: draw.pick([150, 0, 0]) }, (_, nth) => `c${nth}`);
    let accounts: Answer.Accounts = Object.fromEntries(
      [...others, ...names.slice(0, 3)].map((name) => [name, { status: 'open', balance: 40 }]),
    );
    return (draw) => {
      const kind = draw.kind(['open', 'close', 'deposit', 'withdraw', 'transfer']);
      const draws = () => draw.pick([...draw.pick([names, names.slice(0, 3)]), `c${draw.integer(200)}`]);
      const [from, to] = [draws(), draws()];
      const fee = draw.integer(3);
      const cents = draw.pick([1, 40, 0, 0.5, draw.near(accounts[from]), draw.near(accounts[from]) - fee]);
      if (kind === 'open' || kind === 'close') ({ accounts } = post(accounts, { kind, account: from }, fee));
      else if (kind === 'transfer') ({ accounts } = post(accounts, { kind, from, to, cents }, fee));
      else ({ accounts } = post(accounts, { kind, account: from, cents }, fee));
      // Tests a deposit near the limit, but discards the new state to keep the balances small.
      if (draw.chance(0.9)) return;
      const most = Number.MAX_SAFE_INTEGER - total(accounts);
      post(accounts, { kind: 'deposit', account: from, cents: draw.near(most) }, fee);
    };
  },
};
