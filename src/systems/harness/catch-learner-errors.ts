import { formatValueCompactly } from '../../lib/text/describe-value.ts';
import type { ModelSpec, GlobalState } from '../../sim/model-check/global-state.ts';
import type { Program } from '../../sim/index.ts';
import { blameLastResult } from './reference-fallback.ts';
import type { ModelInstance } from './model-spec.ts';

/**
 * Replaces a state when the learner's code throws, so that the model checker can report the error as a
 * violation.
 */
interface CaughtError {
  readonly threw: string;
}

const errorMessageIn = (value: unknown): string | undefined =>
  typeof value === 'object' && value !== null && 'threw' in value ? (value as CaughtError).threw : undefined;

const catching = <Inputs extends unknown[], Result>(run: (...inputs: Inputs) => Result) => {
  const attempt = blameLastResult(run);
  return (...inputs: Inputs): Result | CaughtError => {
    try {
      return attempt(...inputs);
    } catch (error) {
      return { threw: error instanceof Error ? error.message : formatValueCompactly(error) };
    }
  };
};

/**
 * Wraps a model so that an exception in the learner's code becomes a violation with a counterexample, and
 * doesn't abort the search.
 */
export function catchLearnerErrors({ nodes, past, broken, damage: _, ...rest }: ModelInstance): ModelSpec {
  const program = ({ init, step }: Program<unknown, unknown>): Program<unknown, unknown> => {
    const safeStep = catching(step);
    return {
      init,
      step(state, input) {
        const next = safeStep(state, input);
        return 'threw' in next ? { state: next, effects: [] } : next;
      },
    };
  };
  const firstErrorIn = (at: GlobalState['nodes']) =>
    Object.values(at)
      .map(({ state }) => errorMessageIn(state))
      .find((sentence) => sentence !== undefined);
  const safeCheck = catching(broken);
  return {
    ...rest,
    nodes: Object.fromEntries(Object.entries(nodes).map(([name, each]) => [name, program(each)])),
    ...(past && {
      past: {
        start: past.start,
        add: (before, now) => (firstErrorIn(now) === undefined ? catching(past.add)(before, now) : before),
      },
    }),
    broken(at) {
      const threw = firstErrorIn(at.nodes) ?? errorMessageIn(at.past);
      if (threw !== undefined) return threw;
      const sentence = safeCheck(at);
      return errorMessageIn(sentence) ?? (sentence as string | null);
    },
  };
}
