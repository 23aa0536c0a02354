import { existsSync } from 'node:fs';
import { isScenarioExercise } from '../../grading/verdict/solution-paths.ts';
import { exerciseFilePaths, readCatalogue, readStub, readPageTitle } from '../../catalogue/catalogue.ts';
import { isInDisabledChapter } from '../../catalogue/course-settings.ts';
import { findBrokenExercises } from '../../catalogue/exercise-problems.ts';
import { readBuggySolutions } from '../../catalogue/solution-patches.ts';
import { renderTaskHtml } from '../../catalogue/render-task.ts';
import { lessonPath } from '../course/catalogue-types-and-paths.ts';
import { splitTaskAtRequirements } from '../exercise/task-requirements.ts';
import { buildCandidateCards, type CardCandidates } from './candidate-cards.ts';
import { exerciseIdOfCard, bugIdOf, type ReviewDeck } from './card.ts';
import brokenByRun from './broken-by-run.json' with { type: 'json' };
import chosen from './chosen.json' with { type: 'json' };

/** The exercises in lesson order, except optional ones and bug hunts, which have no code to review. */
const exercisesOf = (root: string) =>
  readCatalogue(root, findBrokenExercises(root, { thorough: true }))
    .flatMap((chapter) => chapter.exercises)
    .filter(({ id, lesson, isOptional }) => lesson !== undefined && !isOptional && !isScenarioExercise(id));

/** Every usable card, and the reason why each other change was rejected. */
export function readCandidateCards(root: string): CardCandidates {
  const all = exercisesOf(root).map(({ id }) => buildCandidateCards(id, root));
  return {
    cards: all.flatMap(({ cards }) => cards),
    leftOut: all.flatMap(({ leftOut }) => leftOut),
  };
}

/**
 * The cards of the enabled chapters by exercise, in lesson order.
 *
 * @param cardIds by default, those that `npm run maintain -- generate cards` selected
 */
export function readDecks(root: string, cardIds: readonly string[] = chosen): readonly ReviewDeck[] {
  const ids = new Set(cardIds);
  return exercisesOf(root)
    .filter(({ id }) => !isInDisabledChapter(id) && cardIds.some((card) => exerciseIdOfCard(card) === id))
    .map(({ id, title, lesson }) => ({
      exercise: id,
      title,
      points: splitTaskAtRequirements(renderTaskHtml(readStub(id, root))).points,
      lesson: { title: readPageTitle(`${root}/${lesson!}`), to: lessonPath(lesson!) },
      cards: buildCandidateCards(id, root).cards.filter((card) => ids.has(card.id)),
    }));
}

/**
 * Bug ID → the full buggy solution, for exercises that can be simulated. Solutions that import other
 * exercises are left out.
 *
 * @param cards by default, those whose bug shows in a simulated run
 */
export function readSimulatableBuggySolutions(
  root: string,
  cards: readonly string[] = brokenByRun,
): Readonly<Record<string, string>> {
  const bugIds = new Set(cards.filter((card) => !isInDisabledChapter(card)).map(bugIdOf));
  return Object.fromEntries(
    exercisesOf(root)
      .filter(
        ({ id }) =>
          existsSync(exerciseFilePaths(id, root).system) ||
          existsSync(exerciseFilePaths(id, root).modelCheck),
      )
      .flatMap(({ id }) =>
        readBuggySolutions(id, root).map(({ name, text }) => [`${id}#${name}`, text] as const),
      )
      .filter(([id, text]) => bugIds.has(id) && !text.includes("'#exercise/")),
  );
}
