import type { Demo, Precomputed } from './demo.ts';

export const seedCount = 100;

/** Every position of the handle, or the index of every action of a fork. */
export function placesOf({ move, fork }: Pick<Demo, 'move' | 'fork'>): readonly number[] {
  if (!move) return fork ? [...fork.deeds.keys()] : [0];
  const { from, to, step } = move;
  return Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, nth) => from + nth * step);
}

/** Which of the other runs fail at each position, four to a hexadecimal digit. */
export const runSeeds = (demo: Demo, hasLine: boolean, positions = placesOf(demo)): Precomputed['nights'] =>
  demo.nights === undefined
    ? {}
    : Object.fromEntries(
        positions.map((at) => {
          const fails = Array.from({ length: seedCount }, (_, nth) =>
            Number(demo.play({ at, hasLine, night: nth + 1 }).isBroken),
          );
          return [at, fails.join('').replace(/.{4}/g, (four) => parseInt(four, 2).toString(16))];
        }),
      );

/** For each of the other runs, 1 if it fails. */
export function nightsAt({ made }: Pick<Demo, 'made'>, at: number, hasLine: boolean): Uint8Array {
  const digits = (!hasLine && made.nights[at]) || '';
  return Uint8Array.from(
    { length: seedCount },
    (_, nth) => (parseInt(digits[nth >> 2] ?? '0', 16) >> (3 - (nth & 3))) & 1,
  );
}

/** Marks the fix in the code of a demo. The reader sees it without this condition. */
const condition = /if \(hasLine\) |hasLine && /;

/** @param source the file of a demo. What it runs is what the reader sees. */
export function codeIn(source: string): Pick<Precomputed, 'code' | 'line'> {
  const lines = (/\/\/ BEGIN LINE\n([\s\S]*?)\n *\/\/ END LINE/.exec(source)?.[1] ?? '').split('\n');
  const indent = /^ */.exec(lines[0]!)![0].length;
  return {
    code: lines.map((line) => line.slice(indent).replace(condition, '')).join('\n'),
    line: lines.findIndex((line) => condition.test(line)),
  };
}

/** The text of the JSON file beside a demo. @param source the file of the demo */
export const precompute = (demo: Demo, source: string): string =>
  `${JSON.stringify({ ...codeIn(source), nights: runSeeds(demo, false) }, null, 2)}\n`;
