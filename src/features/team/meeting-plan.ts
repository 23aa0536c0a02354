import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { answerId } from '../progress/answer-id.ts';
import type { Member } from './member.ts';

/** A question to which a lesson keeps the reader's answer. */
export interface CourseQuestion {
  /** `chapter/lesson#id`, as in a progress file. */
  readonly name: string;
  readonly question: string;
  /** The ID of each answer, in the same order as `answers`. */
  readonly ids: readonly string[];
  readonly answers: readonly string[];
  /** The place of the right one. */
  readonly right: number;
}

/** What a team's hour needs to know of this edition. */
export interface CourseData {
  readonly questions: readonly CourseQuestion[];
  /** The names of the tests of each exercise. */
  readonly tests: Readonly<Record<ExerciseId, readonly string[]>>;
}

/** A question, and how many people chose each answer. */
export interface Split {
  readonly question: CourseQuestion;
  readonly counts: readonly number[];
}

/** A test of an exercise at which people stop. */
export interface Stop {
  readonly exercise: ExerciseId;
  readonly test: string;
  readonly people: number;
}

export interface Plan {
  /** The questions that are most worth a talk come first. */
  readonly splits: readonly Split[];
  /** Where most people stop comes first. */
  readonly stops: readonly Stop[];
}

const sum = (counts: readonly number[]) => counts.reduce((all, count) => all + count, 0);
const rightIn = ({ question, counts }: Split): number => counts[question.right]!;

/** What a team can talk about. Answers and tests that this edition does not have are left out. */
export function planHour(members: readonly Member[], { questions, tests }: CourseData): Plan {
  const splits = questions
    .map((question): Split => ({
      question,
      counts: question.ids.map(
        (id) => members.filter(({ answers }) => answerId(answers[question.name] ?? '') === id).length,
      ),
    }))
    .filter((split) => {
      const asked = sum(split.counts);
      return asked >= Math.max(2, members.length / 2) && rightIn(split) < asked;
    })
    .toSorted((one, other) => worth(other) - worth(one));
  const stops = new Map<string, Stop>();
  for (const { stops: own } of members)
    for (const [exercise, names] of Object.entries(own))
      for (const test of names) {
        if (!Object.hasOwn(tests, exercise) || !tests[exercise]!.includes(test)) continue;
        const key = `${exercise}#${test}`;
        stops.set(key, { exercise, test, people: (stops.get(key)?.people ?? 0) + 1 });
      }
  return { splits, stops: [...stops.values()].toSorted((one, other) => other.people - one.people) };
}

/** A talk helps most if some know the answer, and a few more do not. */
const worth = (split: Split): number => {
  const asked = sum(split.counts);
  return asked * (1 - Math.abs((asked - rightIn(split)) / asked - 0.55));
};
