import { bandsFrom, stackRows, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { Lane, LaneMessage, Lanes } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Time } from '../../../src/sim/time.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './write-skew.demo.json' with { type: 'json' };

/** Account → euros. */
type Rows = Readonly<Record<'checking' | 'savings', number>>;
type Name = keyof Rows;

const amount = 150;
const time = [0, 170] as const;
/** How long a message takes. */
const delay = 10;
const atmReadsAt = 27;
/** The time from the rent’s read to its write. */
const rentDuration = 54;
const sumOf = ({ checking, savings }: Rows) => checking + savings;

/** Write skew: two withdrawals read the same two accounts, and each writes a different one. */
export default {
  title: 'Two concurrent withdrawals',
  description:
    'Ana has €100 in each of two accounts, and their total must not go below zero. An ATM withdraws €150 from checking while her €150 rent is paid from savings. Each reads both balances first.',
  time,
  prediction: {
    id: 'with-a-version',
    question:
      'The ATM has written to checking, and the rent is about to write to savings. A write is rejected if its account has changed since it was read. What happens to the rent?',
    at: 99,
    answers: [
      {
        id: 'conflict',
        answer: 'It’s rejected, because a balance has changed',
        reason: 'The ATM changed checking. The rent writes to savings, which hasn’t changed.',
        on: 'Accounts',
      },
      {
        id: 'total-too-low',
        answer: 'It’s rejected, because only €50 is left',
        reason: 'The rent checked the total when it was still €200, and nothing checks it again.',
        on: 'Rent',
      },
      {
        id: 'both-are-paid',
        answer: 'It’s paid too',
        reason: 'Each writes a row that the other only read, so neither detects a conflict.',
        isRight: true,
        on: 'Accounts',
      },
    ],
  },
  fault: {
    label: 'Rent reads the balances',
    instruction: "Drag the rent's read to a time at which it sees the ATM withdrawal.",
    sign: 'request',
    on: 'Rent',
    start: 55,
    from: 30,
    to: 85,
    step: 5,
  },
  seedVariation: 'In those runs, the ATM takes 30 to 90 ms between its read and its write.',
  precomputed,
  play({ at, isFixed, seed }) {
    // BEGIN DISPLAYED CODE
    function canCommit(from: Name, old: Rows, now: Rows) {
      let checked: Name[] = [from];
      if (isFixed) checked = ['checking', 'savings'];
      return checked.every((r) => now[r] === old[r]);
    }
    // END DISPLAYED CODE
    const atmDuration = seed === 0 ? 42 : 30 + seededRandom(seed).integer(61);
    const planned = [
      { client: 'ATM', from: 'checking', readsAt: atmReadsAt, writesAt: atmReadsAt + atmDuration },
      { client: 'Rent', from: 'savings', readsAt: at, writesAt: at + rentDuration },
    ] as const;
    const history: Version[] = [{ at: 0, rows: { checking: 100, savings: 100 } }];
    const withdrawals = planned
      .toSorted((one, other) => one.writesAt - other.writesAt)
      .map((withdrawal): Withdrawal => {
        const { from, readsAt, writesAt } = withdrawal;
        const snapshot = history.findLast(({ at }) => at <= readsAt)!.rows;
        const { rows } = history.at(-1)!;
        const result =
          sumOf(snapshot) < amount ? 'too little' : canCommit(from, snapshot, rows) ? 'paid' : 'conflict';
        if (result === 'paid') history.push({ at: writesAt, rows: { ...rows, [from]: rows[from] - amount } });
        return { ...withdrawal, total: sumOf(snapshot), result };
      });
    const total = sumOf(history.at(-1)!.rows);
    const isBroken = total < 0;
    return {
      isBroken,
      headline: isBroken
        ? `Both succeed, and Ana’s total is ${formatEuros(total)}.`
        : `One withdrawal succeeds, and ${formatEuros(total)} is left.`,
      why: isBroken
        ? 'Both read a total of €200 before either had written. Each then wrote to a different account, so neither write was rejected.'
        : withdrawals[1]!.result === 'conflict'
          ? `A row that the second withdrawal had read has changed, so its write is rejected. A retry would find only €${total}.`
          : 'The rent read the balances after the ATM had written, and found too little money.',
      draw: () => lanesOf(withdrawals, history),
    };
  },
} satisfies Demo;

interface Version {
  readonly at: Time;
  readonly rows: Rows;
}

interface Withdrawal {
  readonly client: string;
  readonly readsAt: Time;
  readonly writesAt: Time;
  /** The sum of the balances that it read. */
  readonly total: number;
  readonly result: 'paid' | 'conflict' | 'too little';
}

const formatEuros = (euros: number) => `${euros < 0 ? '−' : ''}€${Math.abs(euros)}`;

function lanesOf(withdrawals: readonly Withdrawal[], history: readonly Version[]): Lanes {
  const balances = (name: Name) =>
    bandsFrom(
      time,
      history.map(({ at, rows }) => [
        at,
        rows[name] < 0
          ? { words: `now ${formatEuros(rows[name])}`, tone: 'filled' }
          : `${name} ${formatEuros(rows[name])}`,
      ]),
    );
  const laneOf = (name: string): Lane => {
    const index = withdrawals.findIndex(({ client }) => client === name);
    const { readsAt, writesAt, total, result } = withdrawals[index]!;
    if (result === 'too little')
      return { name, bands: bandsFrom(time, [[readsAt + delay, `saw €${total}: rejected`]]) };
    const outcome: LaneChange[1] =
      result === 'paid' && index > 0 ? { words: 'paid too', tone: 'wrong' } : result;
    return {
      name,
      bands: bandsFrom(time, [
        [readsAt + delay, `saw €${total}`],
        [writesAt, outcome],
      ]),
    };
  };
  return {
    lanes: [
      laneOf('ATM'),
      { name: 'Accounts', bands: stackRows(balances('checking'), balances('savings')) },
      laneOf('Rent'),
    ],
    messages: withdrawals.flatMap(({ client, readsAt, writesAt, result }): LaneMessage[] => {
      const read = {
        from: 'Accounts',
        to: client,
        at: [readsAt, readsAt + delay],
        words: 'read',
        isReply: true,
      } as const;
      const write = {
        from: client,
        to: 'Accounts',
        at: [writesAt - delay, writesAt],
        words: 'withdraw',
      } as const;
      return result === 'too little' ? [read] : [read, write];
    }),
  };
}
