/**
 * Lessons whose folder was renamed: original name → current name, both as `chapter/lesson`. The old URL
 * redirects to the new one. Progress files, team files and vote links keep the original name, so they work in
 * every version. Never reuse a name for another lesson.
 */
export const renamedLessons: ReadonlyMap<string, string> = new Map([
  ['state-machines/definite-deterministic-fault-tolerant', 'state-machines/idempotent-commands'],
  ['state-machines/deterministic-state-machines', 'state-machines/state-machine-replication'],
  ['total-ordering/why-order-matters', 'total-ordering/total-order-and-lamport-clocks'],
  ['total-ordering/when-the-counter-dies', 'total-ordering/sequencer-failover'],
  ['total-ordering/stored-and-gone', 'total-ordering/kafka-durability'],
  ['total-ordering/consensus-in-one-page', 'total-ordering/quorums-and-commit'],
  ['total-ordering/choosing', 'total-ordering/choosing-an-ordering-design'],
  ['raft/why-it-may-never-end', 'raft/safety-liveness-and-flp'],
  ['raft/clients', 'raft/client-sessions'],
  ['raft/changing-the-cluster', 'raft/membership-changes'],
  ['raft/the-cluster-lab', 'raft/a-complete-raft-server'],
  ['aeron-cluster/a-clustered-service', 'aeron-cluster/client-failover-and-retries'],
  ['events/the-last-lamp', 'events/optimistic-concurrency-control'],
  ['events/keep-the-event-or-the-request', 'events/event-sourcing-vs-command-sourcing'],
  ['events/choosing', 'events/choosing-an-event-architecture'],
]);

/** The name in a lesson's current URL. Any other text is returned unchanged. */
export const resolveRenamedLesson = (name: string): string => renamedLessons.get(name) ?? name;

/** The name under which a learner's work in a lesson is stored: the first one that the lesson had. */
export const originalLessonName = (name: string): string =>
  [...renamedLessons].find(([, current]) => current === name)?.[0] ?? name;

/** Every page that has moved, with paths relative to the base URL. */
export const movedPageRedirects = (): readonly { readonly from: string; readonly to: string }[] => [
  ...[...renamedLessons].map(([from, to]) => ({ from: `/${from}/`, to: `/${to}/` })),
  {
    from: '/exercises/in-production/version-gate/',
    to: '/in-production/a-new-version-on-a-running-cluster/',
  },
];
