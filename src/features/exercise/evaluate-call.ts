import { changesBetween } from '../../lib/data/diff.ts';
import { drawCall, type DrawnCall } from '../../figures/failed-call.ts';
import { showBriefly } from '../../grading/compiler/print.ts';
import { createCopier } from '../../grading/verdict/serialize-value.ts';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { importAnswers, runAnswers, type Answers, type RunProgram, type Told } from './answers.ts';

/** The reference, as an answer beside the learner's. */
const reference: ExerciseId = 'reference/right';

const main = (exercise: ExerciseId, name: string, given: string): string => `
import { tell } from '#course/page';
${importAnswers(exercise, { [exercise]: '' })}
import * as right from './right.ts';
const ask = (answer) => {
  try {
    return { gave: answer.${name}(${given}) };
  } catch (error) {
    return { threw: String(error?.message ?? error) };
  }
};
tell({ given: [${given}], yours: ask(own), right: ask(right) });
`;

type Outcome = { readonly gave: unknown } | { readonly threw: string };

/**
 * Asks an answer and the reference the same question.
 *
 * @param question a call as one writes it in code, such as `apply({ status: 'new' }, { kind: 'open' })`
 * @param tell gets the picture, or a sentence that says why there is none
 * @returns a function that stops it
 */
export function tryCall(
  exercise: ExerciseId,
  answers: Answers,
  right: string,
  question: string,
  run: RunProgram,
  tell: (drawn: DrawnCall | string) => void,
): () => void {
  const [, name, given] = /^\s*([\w$]+)\((.*)\)[\s;]*$/s.exec(question) ?? [];
  if (name === undefined || given === undefined) {
    tell('Enter a call to one of your functions, with its arguments in parentheses.');
    return () => {};
  }
  const onTold = ({ given, yours, right }: Told) =>
    tell(draw(name, given as unknown[], yours as Outcome, right as Outcome));
  return runAnswers(
    { ...answers, [reference]: right },
    main(exercise, name, given),
    run,
    onTold,
    (sentence) => {
      if (sentence !== undefined) tell(sentence);
    },
  );
}

function draw(name: string, given: readonly unknown[], yours: Outcome, right: Outcome): DrawnCall | string {
  const copy = (value: unknown) => createCopier().copy(value);
  const asked = { name, given: given.map((value) => ({ value: copy(value) })) };
  if ('threw' in right) return `This call isn’t valid. The reference solution throws: ${right.threw}`;
  const should = drawCall({ ...asked, result: copy(right.gave) }, []);
  if ('threw' in yours) {
    const text = yours.threw.startsWith('To do') ? '?' : yours.threw;
    return {
      ...should,
      yours: { answer: [], after: [{ name: '', text, isWrong: text !== '?' }] },
      right: should.yours,
    };
  }
  const differences = changesBetween(right.gave, yours.gave).map(({ path, ...each }) => ({
    at: path,
    ...('before' in each && { expected: showBriefly(each.before) }),
    ...('after' in each && { received: showBriefly(each.after) }),
  }));
  return drawCall({ ...asked, result: copy(yours.gave) }, differences);
}
