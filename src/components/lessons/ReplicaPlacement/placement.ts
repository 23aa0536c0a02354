import type { OutcomeDescription } from '../../../figures/demos/describe-run.ts';
import { quorumValue } from '../../../systems/raft/majority.ts';

export const siteNames = ['A', 'B', 'C'] as const;
export type SiteName = (typeof siteNames)[number];

/** The number of servers at each site. */
export type ServerPlacement = Readonly<Record<SiteName, number>>;

/** The capacity of A and of B. C holds one server. */
export const maxServersPerSite = 8;

export const serverCount = (placement: ServerPlacement): number => placement.A + placement.B + placement.C;

/** Whether the remaining servers can commit an entry, by Raft's majority rule. */
export const survivesSiteFailure = (placement: ServerPlacement, failedSite: SiteName): boolean =>
  quorumValue(
    siteNames.flatMap((name) => Array.from({ length: placement[name] }, () => (name === failedSite ? 0 : 1))),
  ) === 1;

/** The sites whose loss stops the cluster. */
export const sitesWhoseLossBreaksQuorum = (placement: ServerPlacement): readonly SiteName[] =>
  siteNames.filter((name) => placement[name] > 0 && !survivesSiteFailure(placement, name));

/** Every placement of servers in A and B, row by row. */
export const allPlacements = (C: number): readonly ServerPlacement[] =>
  Array.from({ length: maxServersPerSite * maxServersPerSite }, (_, index) => ({
    A: (index % maxServersPerSite) + 1,
    B: Math.floor(index / maxServersPerSite) + 1,
    C,
  }));

export function describeSiteFailureOutcome(
  placement: ServerPlacement,
  failedSite: SiteName | undefined,
): OutcomeDescription {
  const all = serverCount(placement);
  if (failedSite === undefined)
    return {
      headline: 'Every site is up, and payments succeed.',
      description: `A payment commits once a majority of the ${all} servers has stored it.`,
      next: 'Click a site to make it fail.',
    };
  const left = all - placement[failedSite];
  const [other] = sitesWhoseLossBreaksQuorum(placement);
  return survivesSiteFailure(placement, failedSite)
    ? {
        headline: `${failedSite} is down, and payments continue.`,
        description: `${left} of ${all} servers are left, which is a majority.`,
        next: other ? `Now click ${other}.` : 'This placement survives the loss of any one site.',
      }
    : {
        headline: `${failedSite} is down, and payments stop.`,
        description: `${left} of ${all} servers are left, which is not a majority.`,
        next: 'Use + and − to find a placement that survives the loss of any one site.',
      };
}
