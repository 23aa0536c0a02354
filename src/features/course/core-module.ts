import type { ExerciseId } from '../../grading/verdict/verdict.ts';

/** About half a day of the core module. */
export interface CorePart {
  readonly title: string;
  /** What the learner has achieved at the end of the part. */
  readonly outcome: string;
  readonly lessons: readonly CoreLesson[];
}

export interface CoreLesson {
  /** As `chapter/lesson`. */
  readonly id: string;
  /** The heading under which the results of the lesson's exercises are reported. */
  readonly subject: string;
  /** Any other exercise in the lesson is optional. */
  readonly exercises: readonly ExerciseId[];
}

/** The core module, in the order of the course. Its overview comes before these, and its review and results after. */
export const coreParts: readonly CorePart[] = [
  {
    title: 'State machines and replication',
    outcome: 'You can write a service that can be replicated, and tell which replica is faulty.',
    lessons: [
      {
        id: 'state-machines/what-is-a-state-machine',
        subject: 'Deterministic state machines',
        exercises: ['state-machines/bank-account'],
      },
      {
        id: 'state-machines/idempotent-commands',
        subject: 'Deterministic state machines',
        exercises: ['state-machines/deduplicate-payments'],
      },
      {
        id: 'state-machines/state-machine-replication',
        subject: 'Deterministic state machines',
        exercises: [],
      },
      {
        id: 'state-machines/sources-of-nondeterminism',
        subject: 'Deterministic state machines',
        exercises: ['state-machines/remove-nondeterminism'],
      },
      {
        id: 'state-machines/replicas-and-voting',
        subject: 'Majority voting',
        exercises: ['state-machines/majority-vote'],
      },
    ],
  },
  {
    title: 'Total ordering and leader election',
    outcome:
      'You know three ways to put commands in order, and how a cluster elects the leader that does it.',
    lessons: [
      {
        id: 'total-ordering/atomic-broadcast-with-a-sequencer',
        subject: 'The sequencer',
        exercises: ['total-ordering/in-order-delivery', 'total-ordering/sequencer'],
      },
      {
        id: 'total-ordering/external-ordered-queues',
        subject: 'External queues',
        exercises: ['total-ordering/idempotent-consumer'],
      },
      {
        id: 'total-ordering/quorums-and-commit',
        subject: 'Log replication',
        exercises: ['total-ordering/quorum-commit'],
      },
      { id: 'raft/what-consensus-is', subject: 'Leader election', exercises: [] },
      { id: 'raft/leader-election', subject: 'Leader election', exercises: ['raft/request-vote'] },
    ],
  },
  {
    title: 'Log replication, Aeron Cluster and event notification',
    outcome:
      'You know how a cluster keeps its log, how your service runs on it, and how to notify other services.',
    lessons: [
      { id: 'raft/log-replication', subject: 'Log replication', exercises: ['raft/append-entries'] },
      { id: 'raft/safety', subject: 'Log replication', exercises: ['raft/lost-booking'] },
      {
        id: 'aeron-cluster/from-raft-to-aeron-cluster',
        subject: 'Aeron Cluster',
        exercises: ['aeron-cluster/first-service'],
      },
      { id: 'events/commands-events-and-queries', subject: 'Event notification', exercises: [] },
      {
        id: 'events/event-notification',
        subject: 'Event notification',
        exercises: ['events/ship-paid-order', 'events/ship-exactly-once'],
      },
    ],
  },
  {
    title: 'Event sourcing, command sourcing, CQRS and the final exercise',
    outcome: 'You can rebuild a service from its log, and answer queries from a read model.',
    lessons: [
      { id: 'events/event-sourcing', subject: 'Event sourcing', exercises: ['events/event-sourced-order'] },
      {
        id: 'events/command-sourcing',
        subject: 'Command sourcing',
        exercises: ['events/charge-once', 'events/deterministic-replay'],
      },
      { id: 'events/cqrs', subject: 'CQRS', exercises: ['events/projection'] },
      {
        id: 'events/putting-it-together',
        subject: 'Putting it together',
        exercises: ['events/wallet-service'],
      },
    ],
  },
];

const lessons = coreParts.flatMap((part) => part.lessons);

/** As `chapter/lesson`, in the order of the path. */
export const coreLessons: readonly string[] = lessons.map(({ id }) => id);
export const coreExercises: readonly ExerciseId[] = lessons.flatMap(({ exercises }) => exercises);

/** Each core exercise is in exactly one subject. A subject's position is that of its last lesson. */
export const coreSubjects: readonly { readonly title: string; readonly exercises: readonly ExerciseId[] }[] =
  [...new Set(lessons.map(({ subject }) => subject).reverse())].reverse().map((title) => ({
    title,
    exercises: lessons.filter(({ subject }) => subject === title).flatMap(({ exercises }) => exercises),
  }));
