import { describe } from '../../lib/text/describe-value.ts';
import type { ModelSpec, GlobalState } from '../../sim/model-check/global-state.ts';
import type { Program } from '../../sim/index.ts';
import { stumbling } from './reference-fallback.ts';
import type { ModelInstance } from './model-spec.ts';

/** What a search goes on with when an answer throws an error: the sentence about it. */
interface Threw {
  readonly threw: string;
}

const sentenceIn = (value: unknown): string | undefined =>
  typeof value === 'object' && value !== null && 'threw' in value ? (value as Threw).threw : undefined;

const caught = <Inputs extends unknown[], Result>(run: (...inputs: Inputs) => Result) => {
  const attempt = stumbling(run);
  return (...inputs: Inputs): Result | Threw => {
    try {
      return attempt(...inputs);
    } catch (error) {
      return { threw: error instanceof Error ? error.message : describe(error) };
    }
  };
};

/** The same world, in which an error of the answer is one more thing that can go wrong. */
export function surviving({ nodes, past, broken, damage: _, ...rest }: ModelInstance): ModelSpec {
  const program = ({ init, step }: Program<unknown, unknown>): Program<unknown, unknown> => {
    const taken = caught(step);
    return {
      init,
      step(state, input) {
        const next = taken(state, input);
        return 'threw' in next ? { state: next, effects: [] } : next;
      },
    };
  };
  const threwIn = (at: GlobalState['nodes']) =>
    Object.values(at)
      .map(({ state }) => sentenceIn(state))
      .find((sentence) => sentence !== undefined);
  const judged = caught(broken);
  return {
    ...rest,
    nodes: Object.fromEntries(Object.entries(nodes).map(([name, each]) => [name, program(each)])),
    ...(past && {
      past: {
        start: past.start,
        add: (before, now) => (threwIn(now) === undefined ? caught(past.add)(before, now) : before),
      },
    }),
    broken(at) {
      const threw = threwIn(at.nodes) ?? sentenceIn(at.past);
      if (threw !== undefined) return threw;
      const sentence = judged(at);
      return sentenceIn(sentence) ?? (sentence as string | null);
    },
  };
}
