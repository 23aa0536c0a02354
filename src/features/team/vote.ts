import { currentLessonName } from '../course/renamed.ts';
import { listIn } from './list.ts';

/**
 * A team answers questions together, each on the page of its lesson. The address says which: the first is asked there, and the others
 * come later. `#hour=raft/safety.can-n5-win,events/cqrs.one-database`
 */
const begin = '#hour=';
/** The team has voted, and may see the answer. */
const answered = '#hour-answered=';

const hourHash = (names: readonly string[]): string =>
  begin + names.map((name) => name.replace('#', '.')).join();

/** `chapter/lesson#question`. Anything else in a link could become the address of another site. */
const questionName = /^[\w-]+(\/[\w-]+)?#[\w-]+$/;

/** The names of the questions, as in a progress file. Malformed names are dropped. */
export const namesIn = (hash: string): readonly string[] =>
  (listIn(hash, begin) ?? listIn(hash, answered) ?? [])
    .map((name) => name.replace('.', '#'))
    .filter((name) => questionName.test(name));

/** The names after the first that are questions of the course. */
export const nextQuestions = (hash: string, questions: readonly { readonly name: string }[]) =>
  namesIn(hash)
    .slice(1)
    .filter((name) => questions.some((question) => question.name === name));

export const isVoting = (hash: string): boolean => hash.startsWith(begin);
export const afterVote = (hash: string): string => hash.replace(begin, answered);

/** The lesson that asks a question, below the base path. */
export const lessonIn = (name: string): string => `/${currentLessonName(name.split('#')[0]!)}/`;

/** Where the first question is asked, below the base path. */
export const addressOf = (names: readonly string[]): string => lessonIn(names[0]!) + hourHash(names);
