import type { LessonSummary } from '../course/catalogue-types-and-paths.ts';
import { resolveRenamedLesson } from '../course/renamed-lessons.ts';
import { parseHashList } from './parse-hash-list.ts';

/** A learning path is a list of lessons in the URL: `#path=raft/client-sessions,events/cqrs`. */
const hashPrefix = '#path=';

/** A ready-made learning path for teams that work on payments. */
export const paymentsLearningPath = [
  'state-machines/idempotent-commands',
  'total-ordering/kafka-durability',
  'total-ordering/quorums-and-commit',
  'raft/leader-election',
  'raft/client-sessions',
  'events/event-notification',
  'in-production/effects-outside-the-log',
  'in-production/the-leader-that-slept',
  'in-production/more-than-one-log',
  'payments/both-saw-enough-money',
  'payments/held-not-taken',
  'payments/the-file-from-the-bank',
  'in-production/your-own-service',
];

export const learningPathHash = (lessons: readonly string[]): string => hashPrefix + lessons.join();

/**
 * Parses a learning path from a URL hash.
 *
 * @returns the lessons that exist and the number that don't, or undefined if the hash isn't a path
 */
export function readLearningPathHash(hash: string, all: readonly LessonSummary[]) {
  const names = parseHashList(hash, hashPrefix)?.filter(Boolean).map(resolveRenamedLesson);
  const known = names?.filter((name) => all.some(({ path }) => path === `/${name}/`));
  return known && { known, missing: names!.length - known.length };
}
