/**
 * Ten kinds of questions from `/review/`, once before a team begins and once eight weeks later, with other numbers. Everybody gets the same ones.
 * The answers are stored as predictions, `ten-questions/before#raft/grant-vote?vote` → `right`, so every progress file has them.
 */
export const tenQuestions = [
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

/** The numbers of each time. */
const seeds = { before: 1_000, after: 2_000 };
export type Time = keyof typeof seeds;

const begin = '#ten-questions=';
export const hashOf = (time: Time): string => begin + time;
/** Whether a link means these questions, even if it was cut short. */
export const asksTen = (hash: string): boolean => hash.startsWith(begin);

export function timeIn(hash: string): { readonly time: Time; readonly seed: number } | undefined {
  const time = (Object.keys(seeds) as Time[]).find((time) => hash.split('&')[0] === hashOf(time));
  return time && { time, seed: seeds[time] };
}

/** The two parts of the name of a prediction. */
export const placeOf = (time: Time, question: string): readonly [lesson: string, id: string] => [
  `ten-questions/${time}`,
  question.replace('#', ''),
];

/** How many were answered rightly, and how many at all. @param answers `lesson#id` → the answer */
export function countRight(answers: Readonly<Record<string, string>>, time: Time) {
  const given = tenQuestions.flatMap((question) => answers[placeOf(time, question).join('#')] ?? []);
  return { right: given.filter((answer) => answer === 'right').length, of: given.length };
}
