import { stepThrewError, WorldError, type NodeId, type Program } from '../../sim/index.ts';

/** In the sandbox, the solutions are in the root folder, beside the entry file, `lab.ts`. */
const solutionFrame = /[ (@]\/(?!lab\.ts)([\w-]+\.ts):(\d+):\d+\)?$/m;

/** Adds the file and the line to what a solution throws in a step, because a trace keeps only the message. */
export const withErrorLocations = (
  node: NodeId,
  { init, step }: Program<unknown, unknown, unknown, unknown>,
): Program<unknown, unknown, unknown, unknown> => ({
  init,
  step(state, input) {
    try {
      return step(state, input);
    } catch (error) {
      // If a solution throws a string, the stack of our error around it leads to a line that didn't throw.
      const thrown = error instanceof WorldError ? (error.cause ?? error) : error;
      const [, file, line] = solutionFrame.exec(thrown instanceof Error ? String(thrown.stack) : '') ?? [];
      if (file === undefined) throw error;
      throw new WorldError(
        `${stepThrewError(node, input, error).message} (${file}, line ${line})`,
        node,
        error,
      );
    }
  },
});
