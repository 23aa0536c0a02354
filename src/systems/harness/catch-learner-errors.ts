import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import type { ModelSpec, GlobalState } from '../../sim/model-check/global-state.ts';
import type { Program } from '../../sim/index.ts';
import { withLastResultContext } from './reference-fallback.ts';
import type { ModelInstance } from './model-spec.ts';

/**
 * Replaces a state when the learner's code throws, so that the model checker can report the error as a
 * violation.
 */
interface CaughtError {
  readonly thrownMessage: string;
}

const errorMessageIn = (value: unknown): string | undefined =>
  typeof value === 'object' && value !== null && 'thrownMessage' in value
    ? (value as CaughtError).thrownMessage
    : undefined;

const catchErrors = <Inputs extends unknown[], Result>(run: (...inputs: Inputs) => Result) => {
  const attempt = withLastResultContext(run);
  return (...inputs: Inputs): Result | CaughtError => {
    try {
      return attempt(...inputs);
    } catch (error) {
      return { thrownMessage: error instanceof Error ? error.message : formatValueCompactly(error) };
    }
  };
};

/**
 * Wraps a model so that an exception in the learner's code becomes a violation with a counterexample, and
 * doesn't abort the search.
 */
export function catchLearnerErrors({
  nodes,
  history,
  violation,
  consequence: _,
  ...rest
}: ModelInstance): ModelSpec {
  const safeProgram = ({ init, step }: Program<unknown, unknown>): Program<unknown, unknown> => {
    const safeStep = catchErrors(step);
    return {
      init,
      step(state, input) {
        const next = safeStep(state, input);
        return 'thrownMessage' in next ? { state: next, effects: [] } : next;
      },
    };
  };
  const firstErrorIn = (nodeStates: GlobalState['nodes']) =>
    Object.values(nodeStates)
      .map(({ state }) => errorMessageIn(state))
      .find((message) => message !== undefined);
  const safeCheck = catchErrors(violation);
  return {
    ...rest,
    nodes: Object.fromEntries(Object.entries(nodes).map(([name, each]) => [name, safeProgram(each)])),
    ...(history && {
      history: {
        start: history.start,
        add: (before, now) =>
          firstErrorIn(now) === undefined ? catchErrors(history.add)(before, now) : before,
      },
    }),
    violation(state) {
      const thrownMessage = firstErrorIn(state.nodes) ?? errorMessageIn(state.history);
      if (thrownMessage !== undefined) return thrownMessage;
      const message = safeCheck(state);
      return errorMessageIn(message) ?? (message as string | null);
    },
  };
}
