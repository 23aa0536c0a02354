import { existsSync } from 'node:fs';
import { micromark } from 'micromark';
import {
  pageFields,
  pageUrl,
  exerciseFilePaths,
  allowedImportsOf,
  isChapterLesson,
  readExerciseMetadata,
  readHints,
  readTests,
  readReferenceSolution,
  readBlankStub,
  readStub,
  readPageTitle,
  readDependencySources,
} from '../../catalogue/catalogue.ts';
import { enabledLessonFiles, readEnabledCatalogue } from '../../catalogue/course-settings.ts';
import { suiteFingerprint } from '../../grading/cli/hash-sources.ts';
import { repoRoot } from '../../lib/node/repo-root.ts';
import { readSuite } from '../../grading/cli/read-suite.ts';
import { renderTaskHtml } from '../../catalogue/render-task.ts';
import { readText } from '../../lib/node/read-text.ts';
import { isScenarioExercise } from '../../grading/verdict/solution-paths.ts';
import { withoutStubMarkers } from '../../grading/verdict/generate-stub.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { huntNamed } from '../../systems/raft/hunts/index.ts';
import { compileSuite } from '../../grading/sandbox/compile-job.ts';
import { findStubBlanks } from '../../features/exercise/stub-blanks.ts';
import {
  courseFinishPath,
  exercisePath,
  lessonPath,
} from '../../features/course/catalogue-types-and-paths.ts';
import type { HuntBug, BugLineOption, LazyExerciseData } from '../../features/exercise/load-exercise.ts';
import type { ExerciseCardData, ExercisePageData } from '../../features/exercise/page-data-types.ts';
import { testsByRequirement } from '../../features/exercise/task-requirements.ts';
import { coreModulePath } from '../../features/course/core-module-constants.ts';
import { corePages, nextStep, type PathStep } from '../../features/course/course-path.ts';
import { sectionNumberOf } from '../navigation/sidebar.ts';
import { minutesOfExercise } from '../navigation/reading-time.ts';
import { readReferenceListing } from './reference-listing.ts';
import { scanTags } from '../../lib/text/scan-tags.ts';

/** Reads the data for an exercise's card in a lesson. */
export function readExerciseCard(id: ExerciseId): ExerciseCardData {
  const { title, summary, duration } = readExerciseMetadata(id, repoRoot);
  return {
    title,
    summary,
    task: renderTaskHtml(readStub(id, repoRoot)),
    tests: readTests(id, repoRoot).length,
    minutes: minutesOfExercise(id),
    duration,
  };
}

/**
 * The full course: every required lesson, followed by its exercises, and then the closing page.
 *
 * @param including the file of an optional lesson to include
 */
function readCourseSteps(including?: string): readonly PathStep[] {
  const exercises = readEnabledCatalogue(repoRoot).flatMap((chapter) => chapter.exercises);
  return enabledLessonFiles(repoRoot)
    .filter((file) => isChapterLesson(file) && (file === including || !pageFields(file, repoRoot).optional))
    .concat(`docs${courseFinishPath}index.mdx`)
    .flatMap((file) => [
      pageStep(file),
      ...exercises
        .filter(({ lesson }) => lesson === file)
        .map(({ id, title }) => ({ title, path: exercisePath(id), exercise: id })),
    ]);
}

/** The core module's pages with their titles. */
export function readCoreSteps(): readonly PathStep[] {
  const ownPages = enabledLessonFiles(repoRoot).filter((file) => lessonPath(file).startsWith(coreModulePath));
  const steps = [...ownPages.map(pageStep), ...readCourseSteps()];
  return corePages.map((path) => steps.find((step) => step.path === path)!);
}

const pageStep = (file: string): PathStep => ({
  title: `${sectionNumberOf(file)} ${readPageTitle(`${repoRoot}/${file}`)}`.trim(),
  path: pageUrl(file, repoRoot),
});

/** The content of every exercise's page, for all exercises that a lesson contains. */
export function readExercisePageData(): readonly ExercisePageData[] {
  const steps = readCourseSteps();
  const exercises = readEnabledCatalogue(repoRoot).flatMap((chapter) => chapter.exercises);
  return exercises.flatMap(({ id, lesson, isOptional }) => {
    if (lesson === undefined) return [];
    const siblings = exercises.filter((each) => each.lesson === lesson);
    const at = siblings.findIndex((each) => each.id === id);
    const stub = readStub(id, repoRoot);
    const {
      dependencies = [],
      try: example,
      runsOnRequest,
      diagram,
      lab,
    } = readExerciseMetadata(id, repoRoot);
    const next = nextStep(isOptional ? readCourseSteps(lesson) : steps, exercisePath(id));
    return {
      ...readExerciseCard(id),
      id,
      rules: testsByRequirement(readTests(id, repoRoot)),
      suite: suiteFingerprint(id, repoRoot),
      stub,
      blanks: findStubBlanks(readBlankStub(id, repoRoot)),
      hasSystem: existsSync(exerciseFilePaths(id, repoRoot).system),
      hasModelCheck: existsSync(exerciseFilePaths(id, repoRoot).modelCheck),
      ...(runsOnRequest && { runsOnRequest }),
      ...(example !== undefined && { example }),
      diagram,
      lab,
      dependencies,
      lesson: { title: readPageTitle(`${repoRoot}/${lesson}`), to: pageUrl(lesson, repoRoot) },
      isOptional,
      place: [at + 1, siblings.length] as const,
      lessonContinues: continuesAfter(readText(`${repoRoot}/${lesson}`), id),
      ...(next && { next: { title: next.title, to: next.path } }),
    };
  });
}

/** Whether a lesson has more than its sources after an exercise. */
export function continuesAfter(page: string, id: ExerciseId): boolean {
  const tag = scanTags(page, 'Exercise').find(({ attributes }) => attributes['id'] === id);
  const after = tag ? page.slice(tag.end).trim() : '';
  return after !== '' && !after.startsWith('<Sources>');
}

/**
 * Reads the data that an exercise page loads for its first check.
 *
 * @param course the root folder of the course
 */
export function readExerciseGradingData(id: ExerciseId, course: string): LazyExerciseData {
  const { fallsBackToReference } = readExerciseMetadata(id, course);
  const solution = withoutStubMarkers(readReferenceSolution(id, course));
  const { debrief } = exerciseFilePaths(id, course);
  return {
    suite: compileSuite(id, readSuite(id, course), allowedImportsOf(id, course)),
    solution: isScenarioExercise(id) ? { code: solution, changed: [] } : readReferenceListing(id, course),
    ...(existsSync(debrief) && { debrief: micromark(readText(debrief)) }),
    reference: solution,
    stub: readStub(id, course),
    ...(isScenarioExercise(id) && { bug: readHuntBug(id) }),
    stubs: readDependencySources(id, course, readStub),
    ...(fallsBackToReference && { references: readDependencySources(id, course) }),
    hints: readHints(id, course),
  };
}

/** Reads a bug hunt's faulty behavior, and the candidate lines from which the learner picks the bug. */
export function readHuntBug(id: ExerciseId): HuntBug {
  const { bug } = huntNamed(id.split('/')[1]!);
  return {
    behavior: bug.name,
    decisions: JSON.parse(
      readText(`${repoRoot}/test/exercises/${id}/decisions.json`),
    ) as readonly BugLineOption[],
  };
}
