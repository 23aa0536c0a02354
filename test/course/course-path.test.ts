import { describe, expect, it } from 'vitest';
import { exercisePath, lessonPath } from '../../src/features/course/catalogue-types-and-paths.ts';
import { coreExercises, coreLessons } from '../../src/features/course/core-module.ts';
import { coreFinishPath, coreReviewPath } from '../../src/features/course/core-module-constants.ts';
import { isOptionalPage, nextStep, nextUnsolved } from '../../src/features/course/course-path.ts';
import {
  buildProgressOverview,
  suggestCoreStep,
  suggestNextStep,
} from '../../src/features/course/progress-overview.ts';
import { readCatalogue } from '../../src/catalogue/catalogue.ts';
import { repoRoot } from '../../src/lib/node/repo-root.ts';
import { readCoreSteps, readExercisePageData } from '../../src/plugins/exercises/exercise-sources.ts';
import { formatLessonsToReadFirst } from '../../src/features/cli/core-path-status.ts';

const steps = readCoreSteps();
const [account, payments] = coreExercises as [string, string];
const withoutExercise = '/state-machines/state-machine-replication/';

describe('Next', () => {
  it('leads from a lesson to its exercise, unless that is solved', () => {
    const lesson = `/${coreLessons[0]}/`;
    expect(nextStep(steps, lesson)?.path).toBe(exercisePath(account));
    expect(nextStep(steps, lesson, (id) => id === account)?.path).toBe(`/${coreLessons[1]}/`);
  });

  it('never skips a lesson, and ends with the review and the completion page', () => {
    const visited: string[] = [];
    for (let step = steps[0]; (step = nextStep(steps, step!.path, () => true));) visited.push(step.path);
    expect(visited).toEqual([...coreLessons.map((id) => `/${id}/`), coreReviewPath, coreFinishPath]);
  });

  it('finds an unsolved exercise after, before or outside the current one', () => {
    const isSolved = (id: string) => id === 'b';
    expect(['a', 'c', 'other'].map((from) => nextUnsolved(['a', 'b', 'c'], from, isSolved))).toEqual([
      'c',
      'a',
      'a',
    ]);
    expect(nextUnsolved(['a', 'b'], 'a', isSolved)).toBeUndefined();
    expect(nextUnsolved(['b', 'c'], 'other', isSolved)).toBe('c');
  });
});

it.each([
  ['/raft/', false],
  ['/raft/leader-election/', false],
  ['/exercises/raft/request-vote/', false],
  ['/exercises/raft/run-election/', true],
  ['/raft/pre-vote/', true],
  ['/operations/', true],
])('%s is optional: %s', (path, isOptional) => expect(isOptionalPage(path)).toBe(isOptional));

describe('an optional exercise', () => {
  const project = 'raft/from-scratch';

  it('is skipped by Next, and leads to the same page as the exercise before it', () => {
    const pages = readExercisePageData();
    const at = pages.findIndex(({ id }) => id === project);
    expect(pages.map(({ next }) => next?.to).join()).not.toContain(project);
    expect(pages[at]!.next).toEqual(pages[at - 1]!.next);
  });

  it('doesn’t keep the course from being complete, even if it was edited last', () => {
    const exercises = readCatalogue(repoRoot)
      .flatMap((chapter) => chapter.exercises)
      .map((each) => ({ ...each, tests: 1, lesson: '' }));
    const progress = exercises.map(({ id }) => ({
      exercise: id,
      status: { kind: id === project ? 'in-progress' : 'solved' } as const,
      touchedAt: id === project ? 2 : 1,
    }));
    expect(suggestNextStep(buildProgressOverview([{ id: '', title: '', exercises }], progress))).toEqual({
      kind: 'done',
    });
  });
});

describe('the step at which a learner continues the core module', () => {
  const chapters = readCatalogue(repoRoot).map((chapter) => ({
    ...chapter,
    exercises: chapter.exercises.map(({ id, title, lesson }) => ({
      id,
      title,
      tests: 1,
      lesson: lessonPath(lesson ?? ''),
    })),
  }));
  /** @param opened a lesson that was opened after the exercises were solved */
  function suggest(solved: readonly string[], opened?: string, isReviewed = false) {
    const progress = solved.map(
      (exercise, touchedAt) => ({ exercise, status: { kind: 'solved' }, touchedAt }) as const,
    );
    const lesson = opened === undefined ? undefined : { title: '', path: opened, openedAt: solved.length };
    return suggestCoreStep(steps, buildProgressOverview(chapters, progress), lesson, isReviewed).path;
  }

  it('is the first lesson at first', () => expect(suggest([])).toBe(`/${coreLessons[0]}/`));

  it('can be a lesson without an exercise', () => expect(suggest([account, payments])).toBe(withoutExercise));

  it('is the unfinished lesson that was opened last', () =>
    expect(suggest([account], '/raft/what-consensus-is/')).toBe('/raft/what-consensus-is/'));

  it('ignores optional work, and a finished lesson that was reread', () => {
    expect(suggest([account, payments, 'raft/pre-vote'], '/raft/log-compaction/')).toBe(withoutExercise);
    expect(suggest([account, payments], `/${coreLessons[0]}/`)).toBe(withoutExercise);
  });

  it('is the second exercise of a lesson after its first', () => {
    const second = 'events/ship-exactly-once';
    expect(suggest(coreExercises.slice(0, coreExercises.indexOf(second)))).toBe(exercisePath(second));
  });

  it('is a skipped exercise before it is the review, and then the completion page', () => {
    expect(suggest(coreExercises.slice(1))).toBe(`/${coreLessons[0]}/`);
    expect(suggest(coreExercises)).toBe(coreReviewPath);
    expect(suggest(coreExercises, undefined, true)).toBe(coreFinishPath);
  });
});

it('the terminal names the file of a core lesson that has no exercise', () => {
  expect(formatLessonsToReadFirst('raft/request-vote', repoRoot)).toEqual([
    expect.stringMatching(/^Read first: docs\/.+choosing-an-ordering-design\/index\.mdx$/),
    expect.stringMatching(/^Read first: docs\/.+what-consensus-is\/index\.mdx$/),
  ]);
  expect(formatLessonsToReadFirst('raft/append-entries', repoRoot)).toEqual([]);
});
