import { resolveRenamedLesson } from '../course/renamed-lessons.ts';
import { parseHashList } from './parse-hash-list.ts';

/**
 * A team votes on questions together, each on its lesson's page. The hash lists the current question and the
 * remaining ones: `#hour=raft/safety.can-n5-win,events/cqrs.one-database`.
 */
const votingPrefix = '#hour=';
/** The prefix after the team has voted, when the answer can be shown. */
const answeredPrefix = '#hour-answered=';

const voteHash = (names: readonly string[]): string =>
  votingPrefix + names.map((name) => name.replace('#', '.')).join();

/** `chapter/lesson#question`. Anything else in a link could become another site's URL. */
const questionName = /^[\w-]+(\/[\w-]+)?#[\w-]+$/;

/** The names of the questions, as in a progress file. Malformed names are dropped. */
export const questionNamesInVoteHash = (hash: string): readonly string[] =>
  (parseHashList(hash, votingPrefix) ?? parseHashList(hash, answeredPrefix) ?? [])
    .map((name) => name.replace('.', '#'))
    .filter((name) => questionName.test(name));

/** The names after the first that are questions of the course. */
export const remainingQuestionNames = (hash: string, questions: readonly { readonly name: string }[]) =>
  questionNamesInVoteHash(hash)
    .slice(1)
    .filter((name) => questions.some((question) => question.name === name));

export const isVotingHash = (hash: string): boolean => hash.startsWith(votingPrefix);
export const toAnswerRevealedHash = (hash: string): string => hash.replace(votingPrefix, answeredPrefix);

/** The path of a question's lesson, relative to the base URL. */
export const lessonPathOfQuestion = (name: string): string =>
  `/${resolveRenamedLesson(name.split('#')[0]!)}/`;

/** The URL of the vote on the first question, relative to the base URL. */
export const voteUrlOf = (names: readonly string[]): string =>
  lessonPathOfQuestion(names[0]!) + voteHash(names);
