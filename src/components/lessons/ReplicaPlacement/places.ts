import { quorumValue } from '../../../systems/raft/majority.ts';

export const names = ['A', 'B', 'C'] as const;
export type Name = (typeof names)[number];

/** The number of servers at each site. */
export type Places = Readonly<Record<Name, number>>;

/** The capacity of A and of B. C holds one server. */
export const most = 8;

export const countIn = (places: Places): number => places.A + places.B + places.C;

/** Whether the remaining servers can commit an entry, by Raft's majority rule. */
export const survives = (places: Places, burnt: Name): boolean =>
  quorumValue(
    names.flatMap((name) => Array.from({ length: places[name] }, () => (name === burnt ? 0 : 1))),
  ) === 1;

/** The sites whose loss stops the cluster. */
export const needed = (places: Places): readonly Name[] =>
  names.filter((name) => places[name] > 0 && !survives(places, name));

/** Every placement of servers in A and B, row by row. */
export const waysWith = (C: number): readonly Places[] =>
  Array.from({ length: most * most }, (_, nth) => ({
    A: (nth % most) + 1,
    B: Math.floor(nth / most) + 1,
    C,
  }));

export interface Told {
  readonly headline: string;
  readonly why: string;
  /** What the reader can do next. */
  readonly next: string;
}

export function tell(places: Places, burnt: Name | undefined): Told {
  const all = countIn(places);
  if (burnt === undefined)
    return {
      headline: 'Every site is up, and payments succeed.',
      why: `A payment commits once a majority of the ${all} servers has stored it.`,
      next: 'Click a data center to set it on fire.',
    };
  const left = all - places[burnt];
  const [other] = needed(places);
  return survives(places, burnt)
    ? {
        headline: `${burnt} is down, and payments continue.`,
        why: `${left} of ${all} servers are left, which is a majority.`,
        next: other ? `Now click ${other}.` : 'This placement survives the loss of any one site.',
      }
    : {
        headline: `${burnt} is down, and payments stop.`,
        why: `${left} of ${all} servers are left, which is not a majority.`,
        next: 'Use + and − to find a placement that survives the loss of either data center.',
      };
}
