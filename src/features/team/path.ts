import type { LessonSummary } from '../course/catalogue.ts';
import { currentLessonName } from '../course/renamed.ts';
import { listIn } from './list.ts';

/** A list of lessons that a team reads. It is in the address: `#path=raft/client-sessions,events/cqrs` */
const begin = '#path=';

/** From the first retry to the service that one repairs: for teams that move money. */
export const payments = [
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

export const pathHash = (lessons: readonly string[]): string => begin + lessons.join();

/** The names of the lessons on a list; undefined if the address has none. @returns also how many of them this edition does not have */
export function pathIn(hash: string, all: readonly LessonSummary[]) {
  const names = listIn(hash, begin)?.filter(Boolean).map(currentLessonName);
  const known = names?.filter((name) => all.some(({ path }) => path === `/${name}/`));
  return known && { known, missing: names!.length - known.length };
}
