/**
 * A pretest and posttest: ten generated questions, taken before a team starts and again eight weeks later
 * with different numbers. Everyone gets the same ones. Answers are stored as predictions
 * (`ten-questions/before#raft/grant-vote?vote` → `right`), so progress files include them.
 */
export const quizQuestionIds = [
  'state-machines/majority-vote#?suspect',
  'total-ordering/lamport-clock#?time',
  'total-ordering/in-order-delivery#?delivered',
  'total-ordering/partitioned-log#?readable',
  'total-ordering/quorum-commit#?position',
  'raft/grant-vote#?vote',
  'raft/advance-commit#?committed',
  'raft/exactly-once#?answer',
  'events/read-your-writes#?gate',
  'in-production/fencing#?refused',
];

/** The seed of each round. */
const seeds = { before: 1_000, after: 2_000 };
export type QuizRound = keyof typeof seeds;

const hashPrefix = '#ten-questions=';
export const quizHash = (round: QuizRound): string => hashPrefix + round;
/** Whether a hash links to the quiz, even if it was truncated. */
export const isQuizHash = (hash: string): boolean => hash.startsWith(hashPrefix);

export function readQuizHash(hash: string): { readonly time: QuizRound; readonly seed: number } | undefined {
  const round = (Object.keys(seeds) as QuizRound[]).find((round) => hash.split('&')[0] === quizHash(round));
  return round && { time: round, seed: seeds[round] };
}

/** The lesson and ID under which an answer is stored as a prediction. */
export const quizAnswerStorageKey = (
  round: QuizRound,
  question: string,
): readonly [lesson: string, id: string] => [`ten-questions/${round}`, question.replace('#', '')];

/**
 * Counts a round's correct answers, and all of its answers.
 *
 * @param answers `lesson#id` → the answer
 */
export function scoreQuizRound(answers: Readonly<Record<string, string>>, round: QuizRound) {
  const given = quizQuestionIds.flatMap(
    (question) => answers[quizAnswerStorageKey(round, question).join('#')] ?? [],
  );
  return { right: given.filter((answer) => answer === 'right').length, of: given.length };
}
