import type { Intervention, Random, ScriptLine, Time } from '../../../sim/index.ts';

/** The time at which fault injection ends, in milliseconds. */
export const faultsEndMs: Time = 1_200;

export const scriptLine = (at: Time, intervention: Intervention): ScriptLine => ({ at, intervention });

/** A random integer between `from` and `to`, including both. */
export const randomBetween = (random: Random, from: number, to: number): number =>
  from + random.integer(to - from + 1);

/** Random times before `faultsEndMs`, `meanGap` milliseconds apart on average. */
export function randomTimes(random: Random, meanGap: Time): Time[] {
  const result: Time[] = [];
  for (let at = random.integer(meanGap); at < faultsEndMs; at += 1 + random.integer(2 * meanGap))
    result.push(at);
  return result;
}
