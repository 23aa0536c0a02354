import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { isSolved } from '../progress/stored-verdict.ts';
import type { ProgressData } from '../progress/progress-file.ts';

export const maxMemberNameLength = 60;

/**
 * What a member shares with the team: no code and no history. The field names are part of the team file
 * format.
 */
export interface TeamMember {
  readonly name: string;
  readonly solved: readonly ExerciseId[];
  /** The failing tests of each unsolved exercise. */
  readonly stops: Readonly<Record<ExerciseId, readonly string[]>>;
  /** `chapter/lesson#question` → the answer chosen. */
  readonly answers: Readonly<Record<string, string>>;
  /** Review card ID → whether the last attempt was correct. */
  readonly cards: Readonly<Record<string, boolean>>;
}

/** The file that a member gives to the team. */
export interface TeamFile extends TeamMember {
  readonly format: 'lockstep-team';
  readonly version: 1;
  /** `2026-12-22` */
  readonly day: string;
}

export function teamMemberFromProgress(
  name: string,
  { exercises, predictions, reviews = {} }: ProgressData,
): TeamMember {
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

/** Adds a member, ignoring an exact duplicate and numbering a different person with the same name. */
export function addMember(members: readonly TeamMember[], member: TeamMember): readonly TeamMember[] {
  const named = (count: number) => (count === 1 ? member.name : `${member.name} (${count})`);
  for (let count = 1; ; count++) {
    const same = members.find(({ name }) => name === named(count));
    if (!same) return [...members, { ...member, name: named(count) }];
    if (JSON.stringify({ ...same, name: member.name }) === JSON.stringify(member)) return members;
  }
}

export const toTeamFile = (member: TeamMember, now: Date): TeamFile => ({
  format: 'lockstep-team',
  version: 1,
  day: now.toISOString().slice(0, 10),
  ...member,
});

/**
 * For example, `lockstep-team-ana-2026-12-22.json`. It includes the name, so that files in a shared folder
 * don't collide.
 */
export const teamFileName = ({ name, day }: TeamFile): string =>
  `lockstep-team-${
    name
      .toLowerCase()
      .replace(/[^\p{L}\p{N}]+/gu, '-')
      .replace(/^-|-$/g, '') || 'somebody'
  }-${day}.json`;
