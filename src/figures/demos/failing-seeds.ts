/**
 * Runs a demo with many seeds ahead of time, and stores which runs fail, so that the browser doesn't have to
 * simulate them while the reader drags.
 */
import type { Demo, PrecomputedDemoData } from './demo.ts';

export const seedsPerDemo = 100;

/** Every position of the handle, or the index of every action if the demo offers a choice of actions. */
export function faultHandlePositions({ fault, choice }: Pick<Demo, 'fault' | 'choice'>): readonly number[] {
  if (!fault) return choice ? [...choice.actions.keys()] : [0];
  const { from, to, step } = fault;
  return Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, index) => from + index * step);
}

/**
 * Runs seeds 1 to `seedsPerDemo` at each position. @returns for each position, a hexadecimal bitmap in which 1
 * marks a failing seed
 */
export const findFailingSeeds = (demo: Demo, isFixed: boolean): PrecomputedDemoData['failingSeeds'] =>
  demo.seedVariation === undefined
    ? {}
    : Object.fromEntries(
        faultHandlePositions(demo).map((at) => {
          const fails = Array.from({ length: seedsPerDemo }, (_, index) =>
            Number(demo.play({ at, isFixed, seed: index + 1 }).isBroken),
          );
          return [at, fails.join('').replace(/.{4}/g, (four) => parseInt(four, 2).toString(16))];
        }),
      );

/**
 * Decodes the stored bitmap.
 *
 * @returns one element per seed, starting with seed 1: 1 if the run fails, otherwise 0
 */
export function seedFailureFlagsAt(
  { precomputed }: Pick<Demo, 'precomputed'>,
  at: number,
  isFixed: boolean,
): Uint8Array {
  const digits = (!isFixed && precomputed.failingSeeds[at]) || '';
  return Uint8Array.from(
    { length: seedsPerDemo },
    (_, index) => (parseInt(digits[index >> 2] ?? '0', 16) >> (3 - (index & 3))) & 1,
  );
}

/** Marks the fix in the code of a demo. The reader sees it without this condition. */
const fixCondition = /if \(isFixed\) |isFixed && /;

/**
 * Extracts the code that the reader sees from the demo's own source, so that the displayed code is the code
 * that runs.
 *
 * @param source the text of the demo's file
 */
export function extractDisplayedCode(source: string): Pick<PrecomputedDemoData, 'code' | 'fixLine'> {
  const lines = (
    /\/\/ BEGIN DISPLAYED CODE\n([\s\S]*?)\n *\/\/ END DISPLAYED CODE/.exec(source)?.[1] ?? ''
  ).split('\n');
  const indent = /^ */.exec(lines[0]!)![0].length;
  return {
    code: lines.map((line) => line.slice(indent).replace(fixCondition, '')).join('\n'),
    fixLine: lines.findIndex((line) => fixCondition.test(line)),
  };
}

/** The text of the JSON file beside a demo. @param source the file of the demo */
export const precomputeDemoJson = (demo: Demo, source: string): string =>
  `${JSON.stringify({ ...extractDisplayedCode(source), failingSeeds: findFailingSeeds(demo, false) }, null, 2)}\n`;
