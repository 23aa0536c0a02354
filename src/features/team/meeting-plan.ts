import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { normalizeAnswerId } from '../progress/prediction-answer-id.ts';
import type { TeamMember } from './member.ts';

/** A prediction question in a lesson, whose answer is stored. */
export interface PredictionQuestion {
  /** `chapter/lesson#id`, as in a progress file. */
  readonly name: string;
  readonly question: string;
  /** The ID of each answer, in the same order as `answers`. */
  readonly ids: readonly string[];
  readonly answers: readonly string[];
  /** The index of the correct answer. */
  readonly right: number;
}

/** The course data that planning a team meeting needs. */
export interface MeetingCourseData {
  readonly questions: readonly PredictionQuestion[];
  /** The names of the tests of each exercise. */
  readonly tests: Readonly<Record<ExerciseId, readonly string[]>>;
}

/** A question, and how many people chose each answer. */
export interface AnswerDistribution {
  readonly question: PredictionQuestion;
  readonly counts: readonly number[];
}

/** A failing test, and how many people are stuck on it. */
export interface TeamFailingTest {
  readonly exercise: ExerciseId;
  readonly test: string;
  readonly people: number;
}

export interface MeetingPlan {
  /** The questions most worth discussing come first. */
  readonly splits: readonly AnswerDistribution[];
  /** The tests that block the most people come first. */
  readonly stops: readonly TeamFailingTest[];
}

const sum = (counts: readonly number[]) => counts.reduce((all, count) => all + count, 0);
const correctCount = ({ question, counts }: AnswerDistribution): number => counts[question.right]!;

/** Finds what a team should discuss. Answers and tests that this version of the course lacks are ignored. */
export function planMeeting(
  members: readonly TeamMember[],
  { questions, tests }: MeetingCourseData,
): MeetingPlan {
  const splits = questions
    .map((question): AnswerDistribution => ({
      question,
      counts: question.ids.map(
        (id) =>
          members.filter(({ answers }) => normalizeAnswerId(answers[question.name] ?? '') === id).length,
      ),
    }))
    .filter((split) => {
      const total = sum(split.counts);
      return total >= Math.max(2, members.length / 2) && correctCount(split) < total;
    })
    .toSorted((one, other) => discussionValue(other) - discussionValue(one));
  const stops = new Map<string, TeamFailingTest>();
  for (const { stops: failingTests } of members)
    for (const [exercise, names] of Object.entries(failingTests))
      for (const test of names) {
        if (!Object.hasOwn(tests, exercise) || !tests[exercise]!.includes(test)) continue;
        const key = `${exercise}#${test}`;
        stops.set(key, { exercise, test, people: (stops.get(key)?.people ?? 0) + 1 });
      }
  return { splits, stops: [...stops.values()].toSorted((one, other) => other.people - one.people) };
}

/** Discussion helps most when slightly more than half of the answers are wrong. */
const discussionValue = (split: AnswerDistribution): number => {
  const total = sum(split.counts);
  return total * (1 - Math.abs((total - correctCount(split)) / total - 0.55));
};
