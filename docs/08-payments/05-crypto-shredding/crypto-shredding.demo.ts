import { bandsFrom, type LaneChange } from '../../../src/figures/lanes/bands.ts';
import type { LaneCell } from '../../../src/figures/lanes/lanes.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Demo } from '../../../src/figures/demos/demo.ts';
import precomputed from './crypto-shredding.demo.json' with { type: 'json' };

const time = [0, 30] as const;
const [paymentDay, erasureDay] = [5, 12];

/** Deleting one customer's log entries changes another customer's balance on replay. */
export default {
  title: 'Deleting a customer from the log',
  description:
    'Replicas n1 and n2 compute balances from the same log, and replay it when they restart. Ana pays Ben €30. On day 13, her entries are deleted from the log at her request.',
  time,
  timeOf: (at) => `day ${at + 1}`,
  prediction: {
    id: 'after-the-restart',
    question: 'Ana’s entries have been deleted, and now n2 restarts. Which replica still shows Ben’s €30?',
    at: 18,
    answers: [
      {
        id: 'on-n1',
        answer: 'Only n1',
        reason: "n1 applied the payment before it was deleted, and hasn't replayed the log since.",
        isRight: true,
        on: 'n1',
      },
      {
        id: 'on-n2',
        answer: 'Only n2',
        reason: 'n2 rebuilds its balances from the log, which no longer contains the payment to Ben.',
        on: 'n2',
      },
    ],
  },
  fault: {
    label: 'n2 restarts and replays',
    instruction: 'Drag the restart to a day on which Ben keeps his money.',
    sign: 'event',
    on: 'n2',
    start: 18,
    from: 7,
    to: 24,
    step: 1,
  },
  seedVariation: 'In those runs, Ana is erased on a different day.',
  precomputed,
  play({ at, isFixed, seed }) {
    const erasedAt = seed === 0 ? erasureDay : 7 + seededRandom(seed).integer(18);
    // BEGIN DISPLAYED CODE
    function whatToDelete() {
      let target = 'log entries';
      if (isFixed) target = 'encryption key';
      return target;
    }
    // END DISPLAYED CODE
    const erasedLog = whatToDelete() === 'encryption key' ? withoutKey : withoutEntries;
    const bensEuros = (entries: readonly Entry[]) => replay(entries).get('ben')!.euros;
    const afterRestart = bensEuros(at < erasedAt ? log : erasedLog);
    const isBroken = afterRestart !== bensEuros(log);
    return {
      isBroken,
      headline: isBroken ? 'The replicas diverge: on n2, Ben has lost €30.' : 'Ben has €30 on both replicas.',
      why: isBroken
        ? 'n2 rebuilt its state from a log that no longer contains Ana’s payment. n1 hasn’t restarted, so it still has the old result.'
        : isFixed
          ? "Every entry is still in the log, but without Ana's key, her name can't be decrypted."
          : 'n2 replayed the log before the deletion. Its next restart will lose the payment.',
      draw() {
        const before: LaneChange[] = [
          [0, `Ben: €${bensEuros(log.slice(0, -1))}`],
          [paymentDay, `Ben: €${bensEuros(log)}`],
        ];
        const replayed: LaneCell = { words: `Ben: €${afterRestart}`, tone: isBroken ? 'wrong' : 'good' };
        return {
          messages: [],
          lanes: [
            {
              name: 'Log',
              moments: [{ at: erasedAt, words: 'Ana is erased' }],
              bands: bandsFrom(time, [
                [paymentDay, describePayment(log)],
                [erasedAt, { words: describePayment(erasedLog), tone: 'filled' }],
              ]),
            },
            { name: 'n1', bands: bandsFrom(time, before) },
            { name: 'n2', bands: bandsFrom(time, [...before, [at, replayed]]) },
          ],
        };
      },
    };
  },
} satisfies Demo;

/** A name is null once its key has been deleted. */
type Entry =
  | { readonly kind: 'opened'; readonly account: string; readonly name: string | null }
  | { readonly kind: 'paid'; readonly from: string; readonly to: string; readonly euros: number };

type Bank = ReadonlyMap<string, { readonly name: string | null; readonly euros: number }>;

const log: readonly Entry[] = [
  { kind: 'opened', account: 'ana', name: 'Ana' },
  { kind: 'opened', account: 'ben', name: 'Ben' },
  { kind: 'paid', from: 'ana', to: 'ben', euros: 30 },
];
const withoutEntries = log.filter((entry) => entry.kind === 'opened' && entry.account !== 'ana');
const withoutKey = log.map((entry) =>
  entry.kind === 'opened' && entry.account === 'ana' ? { ...entry, name: null } : entry,
);

function replay(entries: readonly Entry[]): Bank {
  const accounts = new Map<string, { name: string | null; euros: number }>();
  for (const entry of entries) {
    if (entry.kind === 'opened') accounts.set(entry.account, { name: entry.name, euros: 0 });
    else {
      accounts.get(entry.from)!.euros -= entry.euros;
      accounts.get(entry.to)!.euros += entry.euros;
    }
  }
  return accounts;
}

function describePayment(entries: readonly Entry[]): string {
  const payment = entries.find((entry) => entry.kind === 'paid');
  if (!payment) return 'payment deleted';
  return `${replay(entries).get(payment.from)!.name ?? '(unreadable)'} pays Ben €${payment.euros}`;
}
