import * as v from 'valibot';
import { printable } from '../lib/text/escape-control.ts';
import {
  expected,
  Unfinished,
  withAnswer,
  type CompiledAnswer,
  type RunningAnswer,
} from './sandboxed-solution.ts';

/** A state machine that is running. It applies one batch of commands after the other. */
export type Machine = (commands: readonly unknown[]) => Promise<readonly Applied[]>;

export interface Applied {
  readonly outcome: string;
  /** The whole state after the command, as text. */
  readonly state: string;
}

const applied = v.object({ outcome: v.string(), state: v.string() });

/** @param patience as in `ask`, whose errors the machine throws */
export const machineOf =
  (answer: RunningAnswer, patience?: number): Machine =>
  async (commands) => {
    const many = commands.length === 1 ? 'One command takes' : `${commands.length} commands take`;
    const said = await answer.ask('apply', commands, many, patience);
    return printable(expected(v.pipe(v.array(applied), v.length(commands.length)), said));
  };

/**
 * Tries out an answer before the servers start.
 *
 * @returns whether every part of it is written
 * @throws Error with a sentence for the learner
 */
export async function rehearse(
  compiled: CompiledAnswer,
  commands: readonly unknown[],
  patience?: number,
): Promise<boolean> {
  try {
    await withAnswer(compiled, (answer) => machineOf(answer, patience)(commands));
    return true;
  } catch (error) {
    if (error instanceof Unfinished) return false;
    throw error;
  }
}
