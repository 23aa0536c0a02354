import type { Time } from '../../sim/index.ts';
import type { Branch, Lanes } from './lanes.ts';

/**
 * Two scenarios in one figure, one above the other.
 * @param drawn draws one scenario. Its last lane is the node that can't tell them apart.
 */
export function beside<Played extends Branch>(
  alikeUntil: Time,
  both: readonly [Played, Played],
  drawn: (evening: Played) => Lanes,
): Lanes {
  const [first, second] = both.map((evening): Lanes => {
    const { lanes, messages } = drawn(evening);
    const named = (actor: string) => `${actor}, ${evening.name}`;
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
    evenings: { alikeUntil, both },
  };
}
