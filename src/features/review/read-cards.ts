import { existsSync } from 'node:fs';
import { isScenario } from '../../grading/verdict/answer-file.ts';
import { filesOf, readCatalogue, readStub, titleOf } from '../../grading/cli/catalogue.ts';
import { readMistakes } from '../../grading/cli/solution-patches.ts';
import { taskOf } from '../../grading/cli/task.ts';
import { lessonPath } from '../course/catalogue.ts';
import { partsOfTask } from '../course/task.ts';
import { candidatesOf, type Candidates } from './candidates.ts';
import { exerciseOf, mistakeOf, type Deck } from './card.ts';
import brokenByRun from './broken-by-run.json' with { type: 'json' };
import chosen from './chosen.json' with { type: 'json' };

/** The exercises that lessons contain, in their order. A hunt has no code to review. */
const exercisesOf = (root: string) =>
  readCatalogue(root)
    .flatMap((chapter) => chapter.exercises)
    .filter(({ id, lesson }) => lesson !== undefined && !isScenario(id));

/** A card for each changed answer that makes a fair one, and the reason why each of the others does not. */
export function readCandidates(root: string): Candidates {
  const all = exercisesOf(root).map(({ id }) => candidatesOf(id, root));
  return {
    cards: all.flatMap(({ cards }) => cards),
    leftOut: all.flatMap(({ leftOut }) => leftOut),
  };
}

/** The cards of this edition, in the order of the lessons. `npm run maintain -- cards` has chosen them. */
export function readDecks(root: string): readonly Deck[] {
  const ids = new Set<string>(chosen);
  return exercisesOf(root)
    .filter(({ id }) => chosen.some((card) => exerciseOf(card) === id))
    .map(({ id, title, summary, lesson }) => ({
      exercise: id,
      title,
      summary,
      points: partsOfTask(taskOf(readStub(id, root))).points,
      lesson: { title: titleOf(`${root}/${lesson!}`), to: lessonPath(lesson!) },
      cards: candidatesOf(id, root).cards.filter((card) => ids.has(card.id)),
    }));
}

/**
 * Mistake → the whole wrong answer, for the cards whose exercise has a system. An answer that needs others is left out.
 *
 * @param cards by default, those that a run can show
 */
export function readWrongAnswers(
  root: string,
  cards: readonly string[] = brokenByRun,
): Readonly<Record<string, string>> {
  const mistakes = new Set(cards.map(mistakeOf));
  return Object.fromEntries(
    exercisesOf(root)
      .filter(({ id }) => existsSync(filesOf(id, root).system) || existsSync(filesOf(id, root).orders))
      .flatMap(({ id }) => readMistakes(id, root).map(({ name, text }) => [`${id}#${name}`, text] as const))
      .filter(([id, text]) => mistakes.has(id) && !text.includes("'#exercise/")),
  );
}
