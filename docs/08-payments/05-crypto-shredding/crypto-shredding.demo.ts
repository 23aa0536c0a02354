import type { LaneStateBand, Lane } from '../../../src/figures/lanes/lanes.ts';
import type { Time } from '../../../src/sim/index.ts';
import { seededRandom } from '../../../src/sim/random.ts';
import type { Demo } from '../../../src/demos/demo.ts';
import precomputed from './crypto-shredding.demo.json' with { type: 'json' };

const end = 30;
const erasureDay = 12;

/** Deleting one customer's log entries changes another customer's balance on replay. */
export default {
  title: 'Deleting a customer from the log',
  description:
    'Replicas n1 and n2 compute balances from the same log, and replay it when they restart. Ana has paid Ben €30. On day 13, her entries are deleted from the log at her request.',
  time: [0, end],
  timeOf: (at) => `day ${at + 1}`,
  prediction: {
    id: 'after-the-restart',
    question: "Ana's entries are deleted, and later n2 restarts. Which replica still shows Ben's €30?",
    at: erasureDay,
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
    from: 4,
    to: 24,
    step: 1,
  },
  seedVariation: 'In those runs, Ana is erased on a different day.',
  precomputed,
  play({ at, isFixed, seed }) {
    const erasedAt = seed === 0 ? erasureDay : 3 + seededRandom(seed).integer(22);
    // BEGIN DISPLAYED CODE
    function whatToDelete() {
      let target = 'log entries';
      if (isFixed) target = 'encryption key';
      return target;
    }
    // END DISPLAYED CODE
    const after = whatToDelete() === 'encryption key' ? withoutKey : withoutEntries;
    const logAt = (time: Time) => (time < erasedAt ? log : after);
    /** A replica's state at this time. It changes only on a restart, or when a key is deleted. */
    const replicaStateAt = (time: Time, restartAt: Time) =>
      replay(isFixed ? logAt(time) : time < restartAt ? log : logAt(restartAt));
    const isBroken = eurosOf(replicaStateAt(end, at), 'ben') !== 30;
    return {
      isBroken,
      headline: isBroken ? 'The replicas diverge: on n2, Ben has lost €30.' : 'Ben has €30 on both replicas.',
      why: isBroken
        ? "n2 rebuilt its state from a log that no longer contains Ana's payment."
        : isFixed
          ? "Every entry is still in the log, but without Ana's key, her name can't be decrypted."
          : 'n2 replayed the log before the deletion. Its next restart will lose the payment.',
      draw: () => {
        const server = (name: string, restartAt: Time): Lane => ({
          name,
          bands: intervalsOf(0, restartAt, isFixed ? erasedAt : end, end).flatMap((part) =>
            balanceBands(replicaStateAt(part.from, restartAt), part),
          ),
          downtime: restartAt < end ? [[restartAt - 1, restartAt]] : [],
        });
        const holds = intervalsOf(0, erasedAt, end).flatMap((part) => logBands(logAt(part.from), part));
        return { lanes: [{ name: 'log', bands: holds }, server('n1', end), server('n2', at)], messages: [] };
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

const eurosOf = (bank: Bank, account: string): number => bank.get(account)?.euros ?? 0;

type Interval = Pick<LaneStateBand, 'from' | 'to'>;

function intervalsOf(...cuts: readonly Time[]): readonly Interval[] {
  const times = [...new Set(cuts)].toSorted((one, other) => one - other);
  return times.slice(1).map((to, index) => ({ from: times[index]!, to }));
}

const logBands = (entries: readonly Entry[], part: Interval): readonly LaneStateBand[] => {
  const ana = replay(entries).get('ana')?.name ?? 'erased';
  return entries.map((entry, index) => ({
    ...part,
    words: entry.kind === 'paid' ? `${ana} pays Ben 30` : `open ${entry.name ?? ana}`,
    tone: entry.kind === 'opened' && entry.account === 'ben' ? 'filled' : undefined,
    layer: { nth: index, of: log.length },
  }));
};

const balanceBands = (bank: Bank, part: Interval): readonly LaneStateBand[] =>
  ['ana', 'ben'].flatMap((account, index) => {
    const owned = bank.get(account);
    if (!owned) return [];
    const euros = eurosOf(bank, account);
    return [
      {
        ...part,
        words: `${owned.name ?? 'erased'}: ${euros}`.replace('-', '−'),
        tone: account === 'ana' ? undefined : euros === 30 ? 'good' : 'wrong',
        layer: { nth: 1 - index, of: 2 },
      },
    ];
  });
