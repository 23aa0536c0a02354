import type { Intervention, Random, ScriptLine, Time } from '../../../sim/index.ts';

/** The time at which a storm ends. */
export const over: Time = 1_200;

export const line = (at: Time, what: Intervention): ScriptLine => ({ at, do: what });

/** A random integer between `from` and `to`, including both. */
export const between = (random: Random, from: number, to: number): number =>
  from + random.integer(to - from + 1);

/** Random times during the storm, `every` apart on average. */
export function times(random: Random, every: Time): Time[] {
  const drawn: Time[] = [];
  for (let at = random.integer(every); at < over; at += 1 + random.integer(2 * every)) drawn.push(at);
  return drawn;
}
