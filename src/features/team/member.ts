import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { isSolved } from '../progress/graded.ts';
import type { ProgressData } from '../progress/progress-file.ts';

export const maxNameLength = 60;

/** What a team learns of one of its members: no code, no attempts, and no time but the day. */
export interface Member {
  readonly name: string;
  readonly solved: readonly ExerciseId[];
  /** For each exercise that is begun, the tests that fail. */
  readonly stops: Readonly<Record<ExerciseId, readonly string[]>>;
  /** `chapter/lesson#question` → the answer chosen. */
  readonly answers: Readonly<Record<string, string>>;
  /** Card of `/review/` → whether it was last judged rightly. */
  readonly cards: Readonly<Record<string, boolean>>;
}

/** The file that a member gives to the team. */
export interface TeamFile extends Member {
  readonly format: 'lockstep-team';
  readonly version: 1;
  /** `2026-12-22` */
  readonly day: string;
}

export function memberOf(name: string, { exercises, predictions, reviews = {} }: ProgressData): Member {
  const graded = Object.entries(exercises).flatMap(([id, { graded }]) =>
    graded ? [[id, graded] as const] : [],
  );
  return {
    name,
    solved: graded.flatMap(([id, each]) => (isSolved(each) ? [id] : [])),
    stops: Object.fromEntries(
      graded.flatMap(([id, each]) => {
        const failed = each.verdict.tests.filter(({ state }) => state === 'failed' || state === 'timed-out');
        return isSolved(each) || failed.length === 0 ? [] : [[id, failed.map(({ name }) => name)]];
      }),
    ),
    answers: Object.fromEntries(
      Object.entries(predictions).map(([question, { answer }]) => [question, answer]),
    ),
    cards: Object.fromEntries(
      Object.entries(reviews).flatMap(([card, all]) => {
        const last = all.toSorted((one, other) => one.at - other.at).at(-1);
        return last ? [[card, last.right]] : [];
      }),
    ),
  };
}

/** Two people may have one name, and the same file may be chosen twice. */
export function addMember(members: readonly Member[], member: Member): readonly Member[] {
  const named = (nth: number) => (nth === 1 ? member.name : `${member.name} (${nth})`);
  for (let nth = 1; ; nth++) {
    const same = members.find(({ name }) => name === named(nth));
    if (!same) return [...members, { ...member, name: named(nth) }];
    if (JSON.stringify({ ...same, name: member.name }) === JSON.stringify(member)) return members;
  }
}

export const teamFile = (member: Member, now: Date): TeamFile => ({
  format: 'lockstep-team',
  version: 1,
  day: now.toISOString().slice(0, 10),
  ...member,
});

/** `lockstep-team-ana-2026-12-22.json`: in a shared folder, no file replaces that of somebody else. */
export const fileNameOf = ({ name, day }: TeamFile): string =>
  `lockstep-team-${
    name
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .replace(/^-|-$/g, '') || 'somebody'
  }-${day}.json`;
