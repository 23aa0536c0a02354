import type { SceneHandle, Scene } from '../../src/figures/scenes/scene.ts';

type Values = Readonly<Record<string, number>>;

/**
 * Combinations of handle values for tests: the Cartesian product of a few evenly spaced values per handle.
 */
export const sampleHandleValues = ({ handles }: Scene): readonly Values[] => {
  const maxSteps = Object.keys(handles).length > 2 ? 3 : 12;
  return Object.entries(handles).reduce<readonly Values[]>(
    (combinations, [name, handle]) =>
      combinations.flatMap((combination) =>
        sampleValuesOfOneHandle(handle, maxSteps).map((value) => ({ ...combination, [name]: value })),
      ),
    [{}],
  );
};

/** Every option's index, or the initial time and up to `maxSteps + 1` evenly spaced times. */
export function sampleValuesOfOneHandle(handle: SceneHandle, maxSteps = 12): readonly number[] {
  if ('options' in handle) return handle.options.map((_, index) => index);
  const { from, to, start } = handle;
  const steps = Math.min(maxSteps, to - from);
  const even = Array.from({ length: steps + 1 }, (_, index) =>
    Math.round(from + ((to - from) * index) / steps),
  );
  return [...new Set([start, ...even])];
}
