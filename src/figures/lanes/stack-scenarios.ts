import type { Time } from '../../sim/index.ts';
import type { ComparedScenario, Lanes } from './lanes.ts';

/**
 * Stacks two scenarios in one figure, to show that a node can't distinguish them.
 *
 * @param draw returns the lanes of one scenario. The last lane must be that node's.
 */
export function stackScenarios<Scenario extends ComparedScenario>(
  indistinguishableUntil: Time | undefined,
  both: readonly [Scenario, Scenario],
  draw: (branch: Scenario) => Lanes,
): Lanes {
  const [first, second] = both.map((branch): Lanes => {
    const { lanes, messages } = draw(branch);
    const named = (actor: string) => `${actor}, ${branch.name}`;
    return {
      lanes: lanes.map((lane) => ({
        ...lane,
        name: named(lane.name),
        title: lane.name,
        cuts: (lane.cuts ?? []).map((cut) => ({ ...cut, to: named(cut.to) })),
      })),
      messages: messages.map((each) => ({ ...each, from: named(each.from), to: named(each.to) })),
    };
  }) as [Lanes, Lanes];
  return {
    lanes: [...first.lanes, ...second.lanes],
    messages: [...first.messages, ...second.messages],
    branches: { indistinguishableUntil, both },
  };
}
