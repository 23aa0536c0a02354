import type { SourceFiles } from '../../grading/sandbox/runner-types.ts';

/**
 * Files of live examples that were renamed: the lesson's stored name → old file name → current file name, without `.ts`.
 * An old name is never reused in the same lesson.
 */
export const exampleFileRenames: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'state-machines/definite-deterministic-fault-tolerant': { games: 'orderings' },
  'state-machines/where-nondeterminism-hides': { evening: 'main' },
  'state-machines/snapshots-and-replay': { week: 'main', everywhere: 'restart-test' },
  'total-ordering/why-order-matters': { arrows: 'main' },
  'total-ordering/atomic-broadcast-with-a-sequencer': { count: 'main' },
  'total-ordering/when-the-counter-dies': { takeover: 'main' },
  'total-ordering/stored-and-gone': { stored: 'main' },
  'total-ordering/consensus-in-one-page': { three: 'main' },
  'total-ordering/choosing': { weekend: 'main' },
  'raft/what-consensus-is': { seat: 'quorum', evenings: 'check-rule' },
  'raft/why-it-may-never-end': { 'bad-day': 'slow-network' },
  'raft/leader-election': { night: 'main', listen: 'transcript' },
  'raft/log-replication': { 'late-copy': 'duplicate-request' },
  'raft/crashes-and-persistence': { seat: 'main' },
  'raft/log-compaction': { back: 'main' },
  'raft/stale-reads': { card: 'main' },
  'raft/pre-vote': { back: 'main' },
  'raft/the-cluster-lab': { nights: 'simulate' },
  'aeron-cluster/from-raft-to-aeron-cluster': {
    evening: 'main',
    theatre: 'box-office',
    'how-many': 'cluster-size',
  },
  'aeron-cluster/a-clustered-service': { outbid: 'main', 'two-seats': 'leader-only' },
  'aeron-cluster/back-pressure': { 'full-buffer': 'main' },
  'aeron-cluster/time-and-timers': {
    'last-bid': 'cluster-time',
    gone: 'timer-failover',
    hint: 'stale-timer',
    lot: 'auction',
  },
  'aeron-cluster/snapshots-and-recovery': { update: 'main', theatre: 'box-office' },
  'aeron-cluster/elections-in-aeron': { nights: 'main' },
  'in-production/what-an-acknowledgement-rests-on': { power: 'main' },
  'in-production/effects-outside-the-log': { 'who-sends': 'main', mail: 'shop' },
  'in-production/the-leader-that-slept': { night: 'main', prices: 'price-job' },
  'in-production/a-new-version-on-a-running-cluster': { tuesday: 'main' },
  'in-production/finding-divergence': { season: 'main' },
  'in-production/when-the-majority-is-gone': { returned: 'main' },
  'in-production/reads-from-followers-and-overload': { storm: 'main' },
  'payments/the-file-from-the-bank': { morning: 'main' },
  'payments/one-account-in-every-payment': { friday: 'main' },
  'payments/forget-ana': { forget: 'main' },
  'payments/the-database-tells': { evenings: 'main' },
  'capstone/designing-from-nothing': { opening: 'main' },
  'capstone/the-storm': { storm: 'main' },
  'events/commands-events-and-queries': { 'one-word': 'main' },
  'events/event-notification': { days: 'failures', forgotten: 'acknowledge', listening: 'consumer' },
  'events/event-carried-state-transfer': { days: 'failures' },
  'events/event-sourcing': { march: 'history', january: 'upcast' },
  'events/the-last-lamp': { clerks: 'main' },
  'events/command-sourcing': { till: 'checkout' },
  'events/keep-the-event-or-the-request': { duel: 'main' },
  'events/cqrs': { list: 'update-modes', paid: 'checkpoint' },
  'events/choosing': { proposal: 'main' },
  'in-production/more-than-one-log': { halfway: 'main' },
  'in-production/slow-is-worse-than-dead': { troubles: 'faults', remedies: 'mitigations' },
  'in-production/the-disk-that-is-full': { room: 'quota' },
  'in-production/where-the-servers-stand': { places: 'two-sites', 'third-place': 'three-sites' },
  'in-production/your-own-service': { places: 'crash-points' },
};

const renamesIn = (lesson: string) =>
  Object.entries(Object.hasOwn(exampleFileRenames, lesson) ? exampleFileRenames[lesson]! : {});

/** The name under which an example's edits are stored: the first name of its entry file. Both end in `.ts`. */
export function storedEntryName(lesson: string, entry: string): string {
  const [first] = renamesIn(lesson).find(([, current]) => `${current}.ts` === entry) ?? [];
  return first === undefined ? entry : `${first}.ts`;
}

/**
 * Updates a saved example's file names, including its imports, as it's read. Storage isn't modified.
 *
 * @param name the value's name in the store, such as `example:events/cqrs#list.ts`
 * @param value not validated yet
 */
export function withCurrentFileNames(name: string, value: unknown): unknown {
  const renames = new Map(renamesIn(/^example:([^#]+)#/.exec(name)?.[1] ?? ''));
  const { files } = (value ?? {}) as { readonly files?: SourceFiles };
  if (renames.size === 0 || typeof files !== 'object' || files === null) return value;
  const rename = (_: string, before: string, file: string) => before + (renames.get(file) ?? file);
  const renamed = Object.entries(files).map(([path, text]) => [
    path.replace(/^(\/)([\w-]+)(?=\.ts$)/, rename),
    typeof text === 'string' ? text.replace(/(['"]\.\/)([\w-]+)(?=(?:\.[jt]s)?['"])/g, rename) : text,
  ]);
  return { ...(value as object), files: Object.fromEntries(renamed) };
}
