import type { ExerciseId } from '../../grading/verdict/verdict.ts';

/**
 * The core module: a one-day path through chapters 1 to 5. Section of its page → lesson → the lesson's exercises that
 * belong to the path.
 */
export const coreModuleOutline = {
  'state-machines': {
    'state-machines/what-is-a-state-machine': ['state-machines/bank-account'],
    'state-machines/idempotent-commands': ['state-machines/deduplicate-payments'],
    'state-machines/state-machine-replication': [],
    'state-machines/sources-of-nondeterminism': ['state-machines/remove-nondeterminism'],
    'state-machines/replicas-and-voting': ['state-machines/majority-vote'],
  },
  'total-ordering': {
    'total-ordering/atomic-broadcast-with-a-sequencer': ['total-ordering/in-order-delivery'],
    'total-ordering/external-ordered-queues': ['total-ordering/idempotent-consumer'],
    'total-ordering/quorums-and-commit': ['total-ordering/quorum-commit'],
  },
  raft: {
    'raft/what-consensus-is': [],
    'raft/leader-election': ['raft/request-vote'],
    'raft/log-replication': ['raft/append-entries'],
    'raft/safety': ['raft/lost-booking'],
  },
  'aeron-cluster': { 'aeron-cluster/from-raft-to-aeron-cluster': ['aeron-cluster/first-service'] },
  events: {
    'events/commands-events-and-queries': [],
    'events/event-notification': ['events/ship-paid-order', 'events/ship-exactly-once'],
    'events/event-sourcing': ['events/event-sourced-order'],
    'events/command-sourcing': ['events/charge-once', 'events/deterministic-replay'],
    'events/cqrs': ['events/projection'],
  },
} as const satisfies Readonly<Record<string, Readonly<Record<string, readonly ExerciseId[]>>>>;

const steps = Object.values(coreModuleOutline).flatMap((section) =>
  Object.entries<readonly ExerciseId[]>(section),
);

/** As `chapter/lesson`, in the order of the path. */
export const coreLessons: readonly string[] = steps.map(([lesson]) => lesson);
export const coreExercises: readonly ExerciseId[] = steps.flatMap(([, exercises]) => exercises);
