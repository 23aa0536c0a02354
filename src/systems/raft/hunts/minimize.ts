import { printScenario, type Script, type Steps } from '../../../sim/index.ts';
import { ddmin } from '../../../sim/shrink/ddmin.ts';
import type { Hunt } from './hunt.ts';
import { isSolved, judge } from './judge.ts';
import { readAnswer } from './read.ts';

/** What is known about the length of a right answer. */
export interface Moves {
  /** How many commands the answer has. */
  readonly taken: number;
  /** The smallest number of them that is known to be right as well. */
  readonly enough: number;
  /** Whether the search has ended. Then none of the commands that are enough can be left out. */
  readonly isSure: boolean;
}

/** How many shorter answers are tried. Each is two runs of a few milliseconds. */
const mostTries = 300;

/**
 * Leaves out the commands of an answer that it does not need. Yields before each attempt. It finds no answer with other
 * commands, so it cannot say that fewer are impossible. @returns null if the answer is not right
 */
export function* movesNeeded(hunt: Hunt, text: string, most = mostTries): Steps<Moves | null> {
  yield;
  const answer = readAnswer(hunt, text);
  const solves = (text: string) => {
    const judged = judge(hunt, text);
    return 'hunted' in judged && isSolved(judged);
  };
  if ('sentence' in answer || !solves(text)) return null;
  let tries = 0;
  const kept = yield* ddmin(answer.script, function* (script: Script): Steps<boolean> {
    if (tries++ >= most) return false;
    yield;
    return solves(printScenario({ ...answer, script }));
  });
  return { taken: answer.script.length, enough: kept.length, isSure: tries <= most };
}

export function tellMoves({ taken, enough, isSure }: Moves): string {
  const moves = `Your scenario has ${taken} ${taken === 1 ? 'action' : 'actions'}`;
  if (enough < taken) return `${moves}. It only needs ${enough}.`;
  if (!isSure) return `${moves}. We didn’t find a shorter one.`;
  return taken === 1 ? `${moves}, which is the minimum.` : `${moves}, and all of them are needed.`;
}
